/** The entry point that `precompute.mjs` bundles. */
export const modules = import.meta.glob('/src/**/*.precomputed.ts', { eager: true });
