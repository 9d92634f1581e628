/**
 * `items.map(make)`, for lists that every event reads. In V8 `map` gives another kind of array once its caller is
 * compiled, and all code that has met the first kind is thrown away and compiled again, in every thread.
 */
export function mapped<T, U>(items: readonly T[], make: (item: T, index: number) => U): U[] {
  const made: U[] = [];
  for (const item of items) made.push(make(item, made.length));
  return made;
}
