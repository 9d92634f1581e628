/**
 * Tests that each run in a batch has the same trace hash as `sim run --seed`, even when the seed
 * affects the cluster's setup.
 *
 * @module-tag full
 */
import { isDeepStrictEqual } from 'node:util';
import { describe, expect, it } from 'vitest';
import { algorithmRegistry } from '../algorithms/registry';
import type { Algorithm, Json } from '../engine/protocol';
import { buildRunSpec } from '../scenario/buildRunSpec';
import type { Scenario } from '../scenario/types';
import { loadAlgorithmWithWorkload } from '../scenario/loadWorkload';
import { supportsWorkloads } from '../scenario/validation/topologyValidation';
import { runToEnd } from '../session/runToEnd';
import { buildRunSummary } from '../session/runSummary';
import { workloadKinds } from '../workloads/registry';
import { runScenarioBatch } from './batchRunner';

const SEEDS = ['1', '2', '3', '4', '5'];

/** True if the seed affects the cluster's setup, such as the order of the nodes in a ring. */
function dependsOnSeed(scenario: Scenario, algorithm: Algorithm): boolean {
  const built = (seed: string): object => ({
    ...buildRunSpec({ ...scenario, seed }, algorithm),
    seed: '',
  });
  return SEEDS.some((seed) => !isDeepStrictEqual(built(seed), built('1')));
}

/** Returns the scenario once for each variant and each choice of each parameter. */
function listParameterChoices(
  scenario: Scenario,
  { params, variantNames }: Algorithm,
): readonly Scenario[] {
  const variants = variantNames.length === 0 ? [{}] : variantNames.map((variant) => ({ variant }));
  const chosen: readonly { readonly [name: string]: Json }[] = [
    {},
    ...params.flatMap(({ name, choices = [] }) => choices.map((choice) => ({ [name]: choice }))),
  ];
  return variants.flatMap((variant) =>
    chosen.map((one) => ({ ...scenario, params: { ...variant, ...one } })),
  );
}

async function findSeedDependentScenarios(id: string, kind?: string) {
  const algorithm = (await loadAlgorithmWithWorkload(id, kind)) as Algorithm;
  const scenario: Scenario = {
    v: 2,
    algorithm: id,
    nodes: 5,
    ...(kind !== undefined && { workload: { kind } }),
    commands: [{ atMs: 500, do: 'crash', node: 'leader' }],
    untilMs: 1500,
  };
  const drawn = listParameterChoices(scenario, algorithm).filter((one) =>
    dependsOnSeed(one, algorithm),
  );
  return { algorithm, drawn };
}

describe('a lab row', () => {
  const kinds = [undefined, ...workloadKinds];

  it.each(kinds)(
    'matches a single run when the seed affects the setup (workload: %s)',
    async (kind) => {
      const found: string[] = [];
      for (const { id } of algorithmRegistry) {
        const { algorithm, drawn } = await findSeedDependentScenarios(id, kind);
        if (kind !== undefined && !supportsWorkloads(algorithm)) continue;
        if (drawn.length > 0) found.push(id);
        for (const scenario of drawn) {
          const { rows } = runScenarioBatch(
            { scenario, firstSeed: 1, runs: 5, election: 'first' },
            algorithm,
          );
          const hashes = SEEDS.map(
            (seed) =>
              buildRunSummary(runToEnd({ ...scenario, seed }, algorithm, () => [])).traceHash,
          );
          expect(rows.map(({ traceHash }) => traceHash)).toEqual(hashes);
        }
      }
      // Guard against a vacuous test. A ring's node order depends on the seed, so the ring
      // algorithm must be among those found.
      expect(found).toContain('ring');
    },
  );
});
