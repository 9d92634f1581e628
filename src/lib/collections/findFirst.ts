/** Like `Array.find` for any iterable, which it reads only as far as needed. */

export function findFirst<T>(items: Iterable<T>, matches: (item: T) => boolean): T | undefined {
  for (const item of items) if (matches(item)) return item;
  return undefined;
}
