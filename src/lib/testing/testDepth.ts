/**
 * Controls how much work long tests do: a sample by default, everything in `npm run test:slice`,
 * and extra cases in `npm run test:deep`. `test:slice` runs every test file that imports this
 * module.
 */
export const isDeepTestRun = process.env['CONCLAVE_DEEP'] === '1';
export const isFullTestRun = isDeepTestRun || process.env['CONCLAVE_WHOLE'] === '1';

/** Returns every third case, or all cases in a full test run. */
export function sampleTestCases<T>(all: readonly T[]): readonly T[] {
  return isFullTestRun ? all : all.filter((_, at) => at % 3 === 0);
}

/** `npm run test:deep` sets CONCLAVE_SEED to a new number each time. */
const deepSeed = process.env['CONCLAVE_SEED'];

/** Returns the seeds 1 to `count`, or `deepCount` fresh seeds in `npm run test:deep`. */
export function listSeeds(count: number, deepCount = count * 5): number[] {
  const [first, length] = deepSeed === undefined ? [1, count] : [Number(deepSeed), deepCount];
  return Array.from({ length }, (_, index) => first + index);
}
