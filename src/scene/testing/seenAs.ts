/** A test helper that overrides some properties of an object, such as a run or a node. */

/**
 * Returns a proxy for `target`. Each override receives the property's real value and returns its
 * replacement.
 */
export function seenAs<T extends object>(
  target: T,
  own: { readonly [K in keyof T]?: (real: T[K]) => T[K] },
): T {
  return new Proxy(target, {
    get: (of, key) => {
      const real: unknown = Reflect.get(of, key, of);
      const other = (
        own as { readonly [key: PropertyKey]: ((real: unknown) => unknown) | undefined }
      )[key];
      if (other !== undefined) return other(real);
      return typeof real === 'function' ? (real as () => unknown).bind(of) : real;
    },
  });
}
