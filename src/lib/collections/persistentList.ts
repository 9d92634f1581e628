/**
 * An immutable list with structural sharing, stored as plain JSON in chunks of 64. Appending to a
 * long log copies only the last chunk and the chunk array, which keeps keyframes and step history
 * small.
 */

const CHUNK_SIZE = 64;

/** An immutable list stored in fixed-size chunks. All chunks but the last are full. */
export interface PersistentList<T> {
  readonly length: number;
  readonly chunks: readonly (readonly T[])[];
}

export function emptyList<T>(): PersistentList<T> {
  return { length: 0, chunks: [] };
}

export function getListLength<T>(list: PersistentList<T>): number {
  return list.length;
}

/** Returns the item at a 0-based index, or undefined if it is out of range or was discarded. */
export function getListItem<T>(list: PersistentList<T>, index: number): T | undefined {
  if (index < 0 || index >= list.length) return undefined;
  return list.chunks[Math.floor(index / CHUNK_SIZE)]?.[index % CHUNK_SIZE] ?? undefined;
}

/** Placeholder for a chunk whose items have all been discarded. */
const DISCARDED_CHUNK: readonly null[] = Array.from({ length: CHUNK_SIZE }, () => null);

/**
 * Returns the list with its first `count` items discarded. The remaining items keep their indices.
 */
export function discardListPrefix<T>(list: PersistentList<T>, count: number): PersistentList<T> {
  const chunks = list.chunks.map((chunk, chunkIndex): readonly T[] => {
    const first = chunkIndex * CHUNK_SIZE;
    if (first >= count) return chunk;
    if (first + CHUNK_SIZE <= count) return DISCARDED_CHUNK as unknown as readonly T[];
    const discarded = DISCARDED_CHUNK.slice(
      0,
      Math.min(count - first, chunk.length),
    ) as unknown as T[];
    return [...discarded, ...chunk.slice(discarded.length)];
  });
  return { length: list.length, chunks };
}

/** Returns a new list with the items added at the end. */
export function appendToList<T>(
  list: PersistentList<T>,
  ...items: readonly T[]
): PersistentList<T> {
  if (items.length === 0) return list;
  const chunks = list.chunks.slice();
  const last = chunks[chunks.length - 1];
  let open: T[] = [];
  if (last !== undefined && last.length < CHUNK_SIZE) {
    chunks.pop();
    open = last.slice();
  }
  for (const item of items) {
    open.push(item);
    if (open.length === CHUNK_SIZE) {
      chunks.push(open);
      open = [];
    }
  }
  if (open.length > 0) chunks.push(open);
  return { length: list.length + items.length, chunks };
}

/** Returns a list of the first `size` items, or the same list if it is no longer than that. */
export function truncateList<T>(list: PersistentList<T>, size: number): PersistentList<T> {
  if (size >= list.length) return list;
  if (size <= 0) return emptyList();
  const full = Math.floor(size / CHUNK_SIZE);
  const chunks = list.chunks.slice(0, full);
  const rest = size % CHUNK_SIZE;
  if (rest > 0) chunks.push((list.chunks[full] ?? []).slice(0, rest));
  return { length: size, chunks };
}

/** The items in [from, to) as an array. */
export function sliceList<T>(list: PersistentList<T>, from: number, to: number): T[] {
  const items: T[] = [];
  const end = Math.min(to, list.length);
  for (let i = Math.max(0, from); i < end; i++) {
    const chunk = list.chunks[Math.floor(i / CHUNK_SIZE)] as readonly T[];
    items.push(chunk[i % CHUNK_SIZE] as T);
  }
  return items;
}

export function listToArray<T>(list: PersistentList<T>): T[] {
  return list.chunks.flat() as T[];
}
