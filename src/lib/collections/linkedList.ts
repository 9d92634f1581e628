/** An immutable list that grows at its front, so that keeping every version costs one cell per item. */

export type LinkedList<T> = { readonly first: T; readonly rest: LinkedList<T> } | null;

export function* iterateList<T>(list: LinkedList<T>): Generator<T> {
  for (let cell = list; cell !== null; cell = cell.rest) yield cell.first;
}

export const prependItems = <T>(items: readonly T[], list: LinkedList<T>): LinkedList<T> =>
  items.reduceRight<LinkedList<T>>((rest, first) => ({ first, rest }), list);

/** Returns the first `count` items that match, and reads no further. */
export function takeItems<T>(
  list: LinkedList<T>,
  count: number,
  matches: (item: T) => boolean = () => true,
): T[] {
  const items: T[] = [];
  for (let cell = list; cell !== null && items.length < count; cell = cell.rest)
    if (matches(cell.first)) items.push(cell.first);
  return items;
}

/** Returns the list without the first item that matches. */
export function removeItem<T>(list: LinkedList<T>, matches: (item: T) => boolean): LinkedList<T> {
  const before: T[] = [];
  for (let cell = list; cell !== null; cell = cell.rest) {
    if (matches(cell.first)) return prependItems(before, cell.rest);
    before.push(cell.first);
  }
  return list;
}
