/**
 * A small swarm: a few fuzz trials of every algorithm, with all properties and the progress check.
 * `npm run test:deep` runs 2,000 and also requires full coverage. Add every run that ever fails to
 * the regression list.
 */
import { describe, expect, it } from 'vitest';
import { loadAlgorithm, registry } from '../algorithms/registry';
import type { Algorithm } from '../engine/protocol';
import { loadProperties } from '../properties/registry';
import { loadLink } from '../scenario/load';
import { loadWithWorkload } from '../scenario/withWorkload';
import { runToEnd } from '../session/runToEnd';
import { drawTrial } from './schedule';
import { SWIFT, runSwarm, swarmJobs, swarmReport } from './swarm';
import { onGrid } from './testing/grid';
import { FAILED_SEEDS, REGRESSIONS } from './testing/regressions';
import { runTrial } from './trial';
import { part } from '../lib/testing/amount';

const RUNS = 3;
const GRID_RUNS = 4;
async function algorithmOf(id: string): Promise<Algorithm> {
  return (await loadAlgorithm(id)) as Algorithm;
}

describe.each(registry.map(({ id }) => id))("fuzzing %s", (id) => {
  it(`satisfies every property in ${RUNS} random trials`, { timeout: 120_000 }, async () => {
    const algorithm = await algorithmOf(id);
    const properties = await loadProperties(id);
    const report = swarmReport(algorithm, properties, 1, [
      runSwarm({ firstSeed: 1, runs: RUNS }, algorithm, properties),
    ]);
    expect(report.failures.map(({ seed, verdict, why }) => `${seed} ${verdict} ${why}`)).toEqual(
      [],
    );
    expect(report.verdicts).toEqual({ fine: RUNS });
    expect(report.settled.p99).toBeLessThanOrEqual(SWIFT);
    expect(report.events).toBeGreaterThan(100 * RUNS);
  });
});

describe.each(registry.map(({ id }) => id))("trials of %s with faults aligned to a time grid", (id) => {
  it.each(part([60, 5, 250]))("pass with a grid of %d ms", { timeout: 60_000 }, async (gridMs) => {
    const algorithm = await algorithmOf(id);
    const properties = await loadProperties(id);
    const found: string[] = [];
    for (let seed = 1; seed <= GRID_RUNS; seed++) {
      const trial = onGrid(drawTrial(algorithm, `grid ${seed}`), gridMs);
      const { verdict, why } = runTrial(trial, algorithm, properties);
      if (verdict !== 'fine') found.push(`${seed} ${verdict} ${why}`);
    }
    expect(found).toEqual([]);
  });
});

describe('regressions', () => {
  it.each(FAILED_SEEDS)(
    '$algorithm passes seed $seed ($was)',
    async ({ algorithm: id, workload, seed }) => {
      const algorithm = (await loadWithWorkload(id, workload)) as Algorithm;
      const { failures } = runSwarm(
        { firstSeed: seed, runs: 1 },
        algorithm,
        await loadProperties(id, workload),
      );
      expect(failures.map(({ verdict, why }) => `${verdict}: ${why}`)).toEqual([]);
    },
  );

  it.each(REGRESSIONS)("$algorithm is fixed: $was", async ({ algorithm: id, link }) => {
    const loaded = await loadLink(link);
    if (!loaded.ok) throw new Error(loaded.problems.map(({ problem }) => problem).join(' '));
    await loadProperties(id);
    const { scenario, algorithm } = loaded.value;
    const session = runToEnd(scenario, algorithm);
    expect(session.ended?.reason).not.toBe('error');
    expect(session.findings().filter(({ verdict }) => verdict === 'bug')).toEqual([]);
  });
});

describe("swarm report", () => {
  it("does not depend on how the seeds are split into jobs", async () => {
    const algorithm = await algorithmOf('bully');
    const properties = await loadProperties('bully');
    const inJobsOf = (size: number) =>
      swarmReport(
        algorithm,
        properties,
        5,
        swarmJobs('bully', 5, 30, size).map((job) => runSwarm(job, algorithm, properties)),
      );
    expect(inJobsOf(7)).toEqual(inJobsOf(30));
    expect(inJobsOf(30)).toMatchObject({ runs: 30, firstSeed: 5, failures: [] });
  });

  it("includes everything needed to reproduce a failure", async () => {
    const sound = await algorithmOf('bully');
    const broken: Algorithm = { ...sound, version: 7, mandate: 'majority' };
    const properties = await loadProperties('bully');
    const batch = runSwarm({ firstSeed: 1, runs: 40 }, broken, properties);
    const failure = batch.failures.find(({ verdict }) => verdict === 'liveness');
    expect(failure).toBeDefined();
    expect(failure?.made).toEqual({ engine: expect.any(Number) as number, algorithm: 7 });
    expect(failure?.command).toBe(
      `npm run -s sim -- check --algorithm bully --first-seed ${failure?.seed} --runs 1`,
    );
    expect(failure?.link).toMatch(/^#s=/);
  });
});
