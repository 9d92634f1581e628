/** Binary search in sorted arrays of numbers. */

/** Counts the entries of a sorted array that are at most `limit`, using binary search. */
export function countSortedValuesAtMost(ascending: readonly number[], limit: number): number {
  let low = 0;
  let high = ascending.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((ascending[middle] as number) <= limit) low = middle + 1;
    else high = middle;
  }
  return low;
}
