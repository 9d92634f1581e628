/**
 * Measured message counts equal each exact formula and stay within each bound.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { loadAlgorithm } from '../algorithms/registry';
import type { Algorithm } from '../engine/protocol';
import { buildRunSpec } from '../scenario/buildRunSpec';
import { applyConvention } from '../scenario/exercise/conventions';
import { findExerciseDefinition, listExerciseAlgorithms } from '../scenario/exercise/definitions';
import type { Scenario } from '../scenario/types';
import { BATCH_JOB_HANDLERS } from './batchJobHandlers';
import type { FormulaJob } from './formulaSweep';
import { listPlottedFormulas, planFormulaSweep, runFormulaSweep } from './formulaSweep';

const NODE_COUNTS = [2, 3, 4, 7, 8, 9, 16];

const createScenario = (algorithm: string, more: Partial<Scenario> = {}): Scenario => ({
  v: 2,
  algorithm,
  nodes: 5,
  ...more,
});

async function sweep(scenario: Scenario, nodeCounts: readonly number[], runs = 2) {
  const algorithm = (await loadAlgorithm(scenario.algorithm)) as Algorithm;
  const jobs = planFormulaSweep({ scenario, nodeCounts, runs, firstSeed: 1 }, algorithm);
  return runFormulaSweep(jobs, algorithm, <T>(_kind: string, all: readonly object[]) =>
    Promise.all(all.map((job) => BATCH_JOB_HANDLERS.formula(job as FormulaJob) as Promise<T>)),
  );
}

/** Every variant that has formulas, with the default conventions and with each one switched. */
const CASES = listExerciseAlgorithms()
  .flatMap(({ id, entry, variants }) =>
    (variants.length > 0 ? variants : [null]).flatMap((variant) => {
      const base = createScenario(id, {
        params: variant === null ? { ...entry.params } : { variant },
      });
      const switched = (findExerciseDefinition(id, variant)?.conventions ?? []).flatMap((one) =>
        one.options.slice(1).map(({ value }) => applyConvention(base, one, value)),
      );
      return [base, ...switched];
    }),
  )
  .filter((scenario) => listPlottedFormulas(scenario).length > 0);

describe('a sweep against the formulas', () => {
  it.each(CASES)('agrees for $algorithm $params $counting', async (scenario) => {
    const series = await sweep(scenario, NODE_COUNTS);
    expect(series).toHaveLength(listPlottedFormulas(scenario).length);
    for (const { case: kind, text, points } of series.filter((one) => one.case !== 'average')) {
      for (const { n, measured, expected, holds } of points) {
        const where = `${text} for n = ${n}`;
        if (kind === 'upperBound') expect(measured.mean, where).toBeLessThanOrEqual(expected);
        else expect(measured.mean, where).toBe(expected);
        expect(measured.min, where).toBeGreaterThanOrEqual(kind === 'upperBound' ? n : 1);
        expect(holds, where).toBe(true);
      }
    }
  });

  it('comes close to the average of Chang-Roberts with random IDs', async () => {
    const series = await sweep(createScenario('ring'), [12], 1000);
    const [point] = series.find((one) => one.case === 'average')?.points ?? [];
    expect(point).toMatchObject({ runs: 20, holds: null });
    expect((point?.measured.mean ?? 0) / (point?.expected ?? 0)).toBeCloseTo(1, 1);
  });

  it('takes m and D from the graph of each run', async () => {
    const [grid] = await sweep(createScenario('floodmax', { topology: { kind: 'grid' } }), [9]);
    expect(grid?.points).toMatchObject([{ m: 12, diameter: 4, expected: 96 }]);
    const algorithm = (await loadAlgorithm('floodmax')) as Algorithm;
    const counts = ['1', '2', '3'].map((seed) => {
      const { topology } = buildRunSpec(createScenario('floodmax', { nodes: 12, seed }), algorithm);
      return 2 * (topology?.edges.length ?? 0) * (topology?.diameter ?? 0);
    });
    const [random] = await sweep(createScenario('floodmax'), [12], 3);
    expect(random?.points[0]?.measured).toMatchObject({
      min: Math.min(...counts),
      max: Math.max(...counts),
    });
  });

  it('ignores the scenario’s workload and faults', async () => {
    const more: Partial<Scenario> = { workload: { kind: 'payments' }, network: { loss: 0.5 } };
    expect(await sweep(createScenario('bully', more), [4])).toEqual(
      await sweep(createScenario('bully'), [4]),
    );
  });

  it('sorts the node counts, and leaves out those for which a formula does not hold', async () => {
    const [best] = await sweep(createScenario('bully'), [5, 1, 2, 3, 5]);
    expect(best?.points.map(({ n }) => n)).toEqual([3, 5]);
    expect(await sweep(createScenario('etcd'), [3])).toEqual([]);
  });
});
