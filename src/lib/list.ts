/**
 * An immutable list with structural sharing, stored as plain JSON in chunks of 64. Appending to a
 * long log copies only the last chunk and the chunk array, which keeps keyframes and step history
 * small.
 */

const CHUNK = 64;

/** All chunks but the last are full. */
export interface List<T> {
  readonly length: number;
  readonly chunks: readonly (readonly T[])[];
}

export function empty<T>(): List<T> {
  return { length: 0, chunks: [] };
}

export function length<T>(list: List<T>): number {
  return list.length;
}

/** Returns the item at a 0-based index, or undefined if it is out of range or was discarded. */
export function at<T>(list: List<T>, index: number): T | undefined {
  if (index < 0 || index >= list.length) return undefined;
  return list.chunks[Math.floor(index / CHUNK)]?.[index % CHUNK] ?? undefined;
}

/** Placeholder for a chunk whose items have all been discarded. */
const FORGOTTEN: readonly null[] = Array.from({ length: CHUNK }, () => null);

/**
 * Returns the list with its first `count` items discarded. The remaining items keep their indices.
 */
export function forget<T>(list: List<T>, count: number): List<T> {
  const chunks = list.chunks.map((chunk, place): readonly T[] => {
    const first = place * CHUNK;
    if (first >= count) return chunk;
    if (first + CHUNK <= count) return FORGOTTEN as unknown as readonly T[];
    const gone = FORGOTTEN.slice(0, Math.min(count - first, chunk.length)) as unknown as T[];
    return [...gone, ...chunk.slice(gone.length)];
  });
  return { length: list.length, chunks };
}

/** Returns a new list with the items added at the end. */
export function append<T>(list: List<T>, ...items: readonly T[]): List<T> {
  if (items.length === 0) return list;
  const chunks = list.chunks.slice();
  const last = chunks[chunks.length - 1];
  let open: T[] = [];
  if (last !== undefined && last.length < CHUNK) {
    chunks.pop();
    open = last.slice();
  }
  for (const item of items) {
    open.push(item);
    if (open.length === CHUNK) {
      chunks.push(open);
      open = [];
    }
  }
  if (open.length > 0) chunks.push(open);
  return { length: list.length + items.length, chunks };
}

/** Returns a list of the first `size` items, or the same list if it is no longer than that. */
export function truncate<T>(list: List<T>, size: number): List<T> {
  if (size >= list.length) return list;
  if (size <= 0) return empty();
  const full = Math.floor(size / CHUNK);
  const chunks = list.chunks.slice(0, full);
  const rest = size % CHUNK;
  if (rest > 0) chunks.push((list.chunks[full] ?? []).slice(0, rest));
  return { length: size, chunks };
}

/** The items in [from, to) as an array. */
export function slice<T>(list: List<T>, from: number, to: number): T[] {
  const items: T[] = [];
  const end = Math.min(to, list.length);
  for (let i = Math.max(0, from); i < end; i++) {
    const chunk = list.chunks[Math.floor(i / CHUNK)] as readonly T[];
    items.push(chunk[i % CHUNK] as T);
  }
  return items;
}

export function toArray<T>(list: List<T>): T[] {
  return list.chunks.flat() as T[];
}
