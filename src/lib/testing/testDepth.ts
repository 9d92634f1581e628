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
