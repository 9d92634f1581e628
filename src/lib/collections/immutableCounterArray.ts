/**
 * An immutable array of counters that default to 0, stored as plain JSON in chunks. An increment
 * copies only one chunk and the list of chunks, even with thousands of invoices.
 */

const CHUNK_SIZE = 64;

export type ChunkedCounts = readonly (readonly number[])[];

export const EMPTY_CHUNKED_COUNTS: ChunkedCounts = [];

/** Returns the counter at a zero-based position, or 0 if it was never incremented. */
export function getCountAt(counts: ChunkedCounts, position: number): number {
  return counts[Math.floor(position / CHUNK_SIZE)]?.[position % CHUNK_SIZE] ?? 0;
}

/** Returns a copy with the counter at `position` increased by one. */
export function incrementCountAt(counts: ChunkedCounts, position: number): ChunkedCounts {
  const at = Math.floor(position / CHUNK_SIZE);
  const chunks = counts.slice();
  while (chunks.length <= at) chunks.push([]);
  const chunk = (chunks[at] ?? []).slice();
  while (chunk.length <= position % CHUNK_SIZE) chunk.push(0);
  chunk[position % CHUNK_SIZE] = getCountAt(counts, position) + 1;
  chunks[at] = chunk;
  return chunks;
}

/** Returns the number of counters up to the last one that was incremented. */
export function getCounterCount(counts: ChunkedCounts): number {
  return Math.max(0, counts.length - 1) * CHUNK_SIZE + (counts.at(-1)?.length ?? 0);
}

/** Sums all counters, applying `transform` to each first. */
export function sumCounts(
  counts: ChunkedCounts,
  transform: (count: number) => number = (count) => count,
): number {
  let sum = 0;
  for (const chunk of counts) for (const count of chunk) sum += transform(count);
  return sum;
}
