/**
 * Runs a few fuzz trials of every algorithm, checking safety and liveness. `npm run test:deep` runs
 * 2,000 trials and also requires full coverage. Add any failing run to the regression list.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { loadAlgorithm, algorithmRegistry } from '../algorithms/registry';
import { electsOnlyOnce } from '../lib/electsOnlyOnce';
import type { Algorithm } from '../engine/protocol';
import { loadProperties } from '../properties/registry';
import { loadScenarioLink } from '../scenario/loadScenario';
import { loadAlgorithmWithWorkload } from '../scenario/loadWorkload';
import { runToEnd } from '../session/runToEnd';
import { generateFuzzTrial } from './generateTrial';
import {
  MAX_P99_RECOVERY_TIMEOUTS,
  runSwarmFuzzJob,
  createSwarmFuzzJobs,
  buildSwarmFuzzReport,
} from './swarmFuzzing';
import { alignTrialToTimeGrid } from './testing/alignFaultsToTimeGrid';
import { FAILED_SEEDS, REGRESSION_LINKS } from './testing/knownRegressionCases';
import { pinRegressionTrials } from './testing/pinRegressionTrials';
import { runFuzzTrial } from './runTrial';

const RUNS = 3;
const GRID_RUNS = 4;
async function requireAlgorithm(id: string): Promise<Algorithm> {
  return (await loadAlgorithm(id)) as Algorithm;
}

describe.each(algorithmRegistry.map(({ id }) => id))('fuzzing %s', (id) => {
  it(`satisfies every property in ${RUNS} random trials`, async () => {
    const algorithm = await requireAlgorithm(id);
    const properties = await loadProperties(id);
    const report = buildSwarmFuzzReport(algorithm, properties, 1, [
      runSwarmFuzzJob({ firstSeed: 1, runs: RUNS }, algorithm, properties),
    ]);
    expect(report.failures.map(({ seed, verdict, why }) => `${seed} ${verdict} ${why}`)).toEqual(
      [],
    );
    expect(report.verdicts).toEqual({ fine: RUNS });
    expect(report.settled.p99).toBeLessThanOrEqual(MAX_P99_RECOVERY_TIMEOUTS);
    // An election that runs once has no heartbeats, so its trials are short.
    expect(report.events).toBeGreaterThan((electsOnlyOnce(algorithm) ? 10 : 100) * RUNS);
  });
});

describe.each(algorithmRegistry.map(({ id }) => id))(
  'trials of %s with faults aligned to a time grid',
  (id) => {
    it.each([60, 5, 250])('pass with a grid of %d ms', async (gridMs) => {
      const algorithm = await requireAlgorithm(id);
      const properties = await loadProperties(id);
      const found: string[] = [];
      for (let seed = 1; seed <= GRID_RUNS; seed++) {
        const trial = alignTrialToTimeGrid(generateFuzzTrial(algorithm, `grid ${seed}`), gridMs);
        const { verdict, why } = runFuzzTrial(trial, algorithm, properties);
        if (verdict !== 'fine') found.push(`${seed} ${verdict} ${why}`);
      }
      expect(found).toEqual([]);
    });
  },
);

describe('regressions', () => {
  it.each(FAILED_SEEDS)(
    '$algorithm passes seed $seed ($was)',
    async ({ algorithm: id, workload, seed, isPinned }) => {
      const algorithm = (await loadAlgorithmWithWorkload(id, workload)) as Algorithm;
      const { failures } = runSwarmFuzzJob(
        { firstSeed: seed, runs: 1 },
        isPinned ? pinRegressionTrials(algorithm) : algorithm,
        await loadProperties(id, workload),
      );
      expect(failures.map(({ verdict, why }) => `${verdict}: ${why}`)).toEqual([]);
    },
  );

  it.each(REGRESSION_LINKS)('$algorithm is fixed: $was', async ({ algorithm: id, link }) => {
    const loaded = await loadScenarioLink(link);
    if (!loaded.ok) throw new Error(loaded.problems.map(({ problem }) => problem).join(' '));
    await loadProperties(id);
    const { scenario, algorithm } = loaded.value;
    const session = runToEnd(scenario, algorithm);
    expect(session.ended?.reason).not.toBe('error');
    expect(session.findings().filter(({ verdict }) => verdict === 'bug')).toEqual([]);
  });
});

describe('swarm report', () => {
  it('does not depend on how the seeds are split into jobs', async () => {
    const algorithm = await requireAlgorithm('bully');
    const properties = await loadProperties('bully');
    const inJobsOf = (size: number) =>
      buildSwarmFuzzReport(
        algorithm,
        properties,
        5,
        createSwarmFuzzJobs('bully', 5, 30, size).map((job) =>
          runSwarmFuzzJob(job, algorithm, properties),
        ),
      );
    expect(inJobsOf(7)).toEqual(inJobsOf(30));
    expect(inJobsOf(30)).toMatchObject({ runs: 30, firstSeed: 5, failures: [] });
  });

  it('includes everything needed to reproduce a failure', async () => {
    const original = await requireAlgorithm('bully');
    const broken: Algorithm = { ...original, version: 7, leadershipRule: 'majority' };
    const properties = await loadProperties('bully');
    const batch = runSwarmFuzzJob({ firstSeed: 1, runs: 40 }, broken, properties);
    const failure = batch.failures.find(({ verdict }) => verdict === 'liveness');
    expect(failure).toBeDefined();
    expect(failure?.made).toEqual({ engine: expect.any(Number) as number, algorithm: 7 });
    expect(failure?.command).toBe(
      `npm run -s sim -- check --algorithm bully --first-seed ${failure?.seed} --runs 1`,
    );
    expect(failure?.link).toMatch(/^#s=/);
  });
});
