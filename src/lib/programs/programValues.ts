/**
 * A program's values as the host sees them. They are JSON, in which a set is `{"@Set": [item, ...]}` and a map is
 * `{"@Map": [[key, value], ...]}`. A plain object whose only key is one of these tags is `{"@Object": [[key, value]]}`.
 * A value that only Python has is `{"@Python": [type, value]}`, such as a tuple with its items or an enum with its name.
 */

export const VALUE_TAGS = {
  set: '@Set',
  map: '@Map',
  object: '@Object',
  python: '@Python',
} as const;

const TAGS: readonly string[] = Object.values(VALUE_TAGS);

/** Returns the tag and the items of an encoded collection, or null for any other value. */
export function readTaggedValue(value: unknown): readonly [string, readonly unknown[]] | null {
  if (typeof value !== 'object' || value === null) return null;
  const [first, second] = Object.entries(value);
  return first !== undefined && !second && TAGS.includes(first[0]) && Array.isArray(first[1])
    ? first
    : null;
}

/** Formats a value as compact JSON, except for `Set {1, 2}` and `Map {1 => true}`. */
export function formatProgramValue(value: unknown): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? 'undefined';
  if (Array.isArray(value)) return `[${value.map(formatProgramValue).join(',')}]`;
  const [tag, items] = readTaggedValue(value) ?? [VALUE_TAGS.object, Object.entries(value)];
  if (tag === VALUE_TAGS.set) return `Set {${items.map(formatProgramValue).join(', ')}}`;
  if (tag === VALUE_TAGS.python) {
    const [type, inner] = items;
    const text = typeof inner === 'string' ? inner : formatProgramValue(inner);
    return type === 'tuple' ? `(${text.slice(1, -1)})` : text;
  }
  const formatPairs = (separator: string): string[] =>
    (items as readonly (readonly unknown[])[]).map(
      ([key, item]) => formatProgramValue(key) + separator + formatProgramValue(item),
    );
  return tag === VALUE_TAGS.map
    ? `Map {${formatPairs(' => ').join(', ')}}`
    : `{${formatPairs(':').join(',')}}`;
}
