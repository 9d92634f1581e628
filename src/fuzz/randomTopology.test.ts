/**
 * Tests the fuzzer and the shrinker on an algorithm for general graphs.
 *
 * @module-tag full
 */
import { expect, it } from 'vitest';
import type { Algorithm, ProtocolLayer } from '../engine/protocol';
import { getCandidateIds } from '../scenario/expandNodeList';
import { validateScenario } from '../scenario/validation/validateScenario';
import { defineTopology } from '../sdk/defineTopology';
import { floodingAlgorithm } from '../sdk/testing/floodingAlgorithm';
import { listGenericProperties } from '../sdk/testing/runScenario';
import { generateFuzzTrial } from './generateTrial';
import { runFuzzTrial } from './runTrial';
import { shrinkFailedTrial } from './shrink/shrinkFailedTrial';

const SEEDS = Array.from({ length: 24 }, (_, index) => String(index + 1));
const properties = listGenericProperties(floodingAlgorithm);

it.each(['any', 'tree', 'ring'] as const)(
  'generates valid trials for %s, and judges many',
  (requires) => {
    const algorithm =
      requires === 'any'
        ? floodingAlgorithm
        : { ...floodingAlgorithm, topology: defineTopology({ requires }) };
    let judged = 0;
    for (const seed of SEEDS) {
      const trial = generateFuzzTrial(algorithm, seed);
      expect(validateScenario(trial.scenario, algorithm, 'link')).toMatchObject({ ok: true });
      const { why, seen } = runFuzzTrial(trial, algorithm, properties);
      expect(why).toBe('');
      if (seen.includes('asked:agreement')) judged++;
    }
    expect(judged).toBeGreaterThanOrEqual(SEEDS.length / 3);
  },
);

it('finds a bug that needs two hops, and shrinks it to a line of three nodes', () => {
  const layer = floodingAlgorithm.kinds['replica']?.parts['flooding'] as ProtocolLayer;
  const on: ProtocolLayer['on'] = {
    Best: (state, message, ctx) =>
      layer.on['Best']?.(
        state,
        message,
        Object.create(ctx, { broadcast: { value: () => undefined } }) as typeof ctx,
      ),
  };
  const neverForwards: Algorithm = {
    ...floodingAlgorithm,
    kinds: { replica: { parts: { flooding: { ...layer, on } }, order: ['flooding'] } },
  };
  const trial = SEEDS.map((seed) =>
    generateFuzzTrial(neverForwards, seed, { exactly: [], nodes: 8 }),
  ).find(({ scenario }) => JSON.stringify(scenario.topology) === '{"kind":"random"}');
  const scenario = trial && shrinkFailedTrial(trial, neverForwards, properties)?.scenario;
  expect(scenario && getCandidateIds(scenario.nodes)).toHaveLength(3);
  expect(scenario?.topology).toEqual({ edges: [expect.anything(), expect.anything()] });
  expect(validateScenario(scenario, neverForwards, 'link').ok).toBe(true);
});
