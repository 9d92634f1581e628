/** Deep freezing, so that a test fails if a handler mutates a past state. */

/** Recursively freezes a plain value, skipping objects that are already frozen. */
export function freezeDeep<T>(value: T): T {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return value;
  Object.freeze(value);
  for (const nested of Object.values(value)) freezeDeep(nested);
  return value;
}
