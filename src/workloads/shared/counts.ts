/**
 * An immutable array of counters that default to 0, stored as plain JSON in chunks. An increment
 * copies only one chunk and the list of chunks, even with thousands of invoices.
 */

const CHUNK = 64;

export type Counts = readonly (readonly number[])[];

export const NONE: Counts = [];

/** `position` is zero-based. */
export function countAt(counts: Counts, position: number): number {
  return counts[Math.floor(position / CHUNK)]?.[position % CHUNK] ?? 0;
}

/** Returns a copy with the counter at `position` increased by one. */
export function counted(counts: Counts, position: number): Counts {
  const at = Math.floor(position / CHUNK);
  const chunks = counts.slice();
  while (chunks.length <= at) chunks.push([]);
  const chunk = (chunks[at] ?? []).slice();
  while (chunk.length <= position % CHUNK) chunk.push(0);
  chunk[position % CHUNK] = countAt(counts, position) + 1;
  chunks[at] = chunk;
  return chunks;
}

/** Sums all counters, applying `transform` to each first. */
export function total(counts: Counts, of: (count: number) => number = (count) => count): number {
  let sum = 0;
  for (const chunk of counts) for (const count of chunk) sum += of(count);
  return sum;
}
