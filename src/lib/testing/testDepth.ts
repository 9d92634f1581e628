/**
 * Seeds for random tests. They are fixed, except in `npm run test:deep`, which runs the same tests with more seeds,
 * starting at a new CONCLAVE_SEED each time.
 */
const deepSeed = process.env['CONCLAVE_SEED'];

export const isDeepTestRun = deepSeed !== undefined;

/** Returns the seeds 1 to `count`, or `deepCount` fresh seeds in a deep run. */
export function listSeeds(count: number, deepCount = count * 5): number[] {
  const { seed, numRuns } = chooseRuns(1, count, deepCount);
  return Array.from({ length: numRuns }, (_, index) => seed + index);
}

/** Returns the seed and the number of runs for fast-check. */
export function chooseRuns(
  seed: number,
  numRuns: number,
  deepRuns = numRuns * 5,
): { readonly seed: number; readonly numRuns: number } {
  return isDeepTestRun ? { seed: Number(deepSeed) + seed, numRuns: deepRuns } : { seed, numRuns };
}
