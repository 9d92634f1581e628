/** Maps the values of a record, and keeps its keys. */
export function mapValues<T, U>(
  record: { readonly [key: string]: T },
  map: (value: T, key: string) => U,
): { [key: string]: U } {
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, map(value, key)]));
}
