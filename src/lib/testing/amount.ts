/**
 * How much a long test does: a part of it as a rule, all of it in `npm run test:slice`, and where it has more to do
 * than that, more in `npm run test:deep`. Whoever imports this file is run by the slice.
 */
export const isDeep = process.env['CONCLAVE_DEEP'] === '1';
export const isWhole = isDeep || process.env['CONCLAVE_WHOLE'] === '1';

/** Every third of them, unless all are asked for. */
export function part<T>(all: readonly T[]): readonly T[] {
  return isWhole ? all : all.filter((_, at) => at % 3 === 0);
}
