/** A test helper that overrides some properties of an object, such as a run or a node. */

/**
 * Returns a proxy for `target`. Each override receives the property's real value and returns its
 * replacement.
 */
export function overrideProperties<T extends object>(
  target: T,
  overrides: { readonly [K in keyof T]?: (real: T[K]) => T[K] },
): T {
  return new Proxy(target, {
    get: (source, key) => {
      const real: unknown = Reflect.get(source, key, source);
      const override = (
        overrides as { readonly [key: PropertyKey]: ((real: unknown) => unknown) | undefined }
      )[key];
      if (override !== undefined) return override(real);
      return typeof real === 'function' ? (real as () => unknown).bind(source) : real;
    },
  });
}
