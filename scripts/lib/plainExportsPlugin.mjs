/**
 * Speeds up the unit tests. Vitest turns each use of an import into a getter call on a hash table,
 * which V8 cannot inline. Once a module has run, this replaces its getters with their values.
 */
const REPLACE_GETTERS = `
for (const [name, value] of Object.entries(__vite_ssr_exports__))
  Object.defineProperty(__vite_ssr_exports__, name, { value, writable: true });
// V8 gives an object a fixed layout when it enumerates it as a prototype.
for (const _ in Object.create(__vite_ssr_exports__));`;

/** @returns {import('vite').Plugin} */
export function createPlainExportsPlugin() {
  return {
    name: 'conclave:plain-exports',
    enforce: 'post',
    apply: (_, { mode }) => mode === 'test',
    transform: {
      // An exported variable has to stay live.
      filter: { id: /\/src\/.*\.tsx?$/, code: { exclude: /^export let /m } },
      handler: (code) => ({ code: code + REPLACE_GETTERS, map: null }),
    },
  };
}
