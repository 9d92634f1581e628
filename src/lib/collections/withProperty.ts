/** Equals `{ ...record, [key]: value }`, but V8 handles a literal's computed key in its slow runtime. `key` must not be `__proto__`. */
export function withProperty<T>(
  record: { readonly [key: string]: T },
  key: string,
  value: T,
): { readonly [key: string]: T } {
  const copy = Object.assign({}, record) as { [key: string]: T };
  copy[key] = value;
  return copy;
}
