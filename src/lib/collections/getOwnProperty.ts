/**
 * Looks up a user-supplied name, such as a node ID, in a plain object. `record[key]` would find inherited members
 * for names like `toString`.
 */
export function getOwnProperty<T>(
  record: { readonly [key: string]: T } | undefined,
  key: string,
): T | undefined {
  return record !== undefined && Object.hasOwn(record, key) ? record[key] : undefined;
}
