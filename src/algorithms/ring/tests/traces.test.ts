/**
 * Golden traces record whole elections as text, including the applied rules, so that any change in
 * behavior shows up as a reviewable diff. Update them with `npx vitest run -u`.
 */
import { describe, expect, it } from 'vitest';
import { formatGoldenTrace } from '../../../engine/testing/formatGoldenTrace';
import type { Json } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';
import { startScenarioRun } from './runScenario';

const createRingNodes = (ids: readonly number[]): Scenario['nodes'] =>
  ids.map((priority, index) => ({ id: `n${index + 1}`, priority }));

function createRingScenario(variant: string, rest: Partial<Scenario> = {}): Scenario {
  const { params, ...overrides } = rest;
  const allParams: { readonly [name: string]: Json } = { variant, pingEveryMs: 10_000, ...params };
  return {
    v: 2,
    algorithm: 'ring',
    nodes: 4,
    seed: '7',
    network: { delayMs: 10 },
    ...overrides,
    params: allParams,
  };
}

const TRACES: readonly (readonly [string, Scenario, number])[] = [
  [
    'chang-roberts',
    createRingScenario('chang-roberts', { nodes: createRingNodes([3, 1, 4, 2]) }),
    400,
  ],
  [
    'passive-two-candidates',
    createRingScenario('passive', {
      nodes: createRingNodes([3, 1, 4, 2]),
      params: { initiators: ['n1', 'n4'] },
    }),
    400,
  ],
  [
    'list-skips-the-dead',
    createRingScenario('list', {
      initial: { leader: 'n4' },
      commands: [
        { atMs: 100, do: 'crash', node: ['n3', 'n4'] },
        { atMs: 200, do: 'timeout', node: 'n1' },
      ],
    }),
    600,
  ],
  [
    'list-slow-acknowledgement',
    createRingScenario('list', {
      nodes: 3,
      initial: { leader: 'n3' },
      network: { delayMs: 10, links: { 'n2>n1': { delayMs: 60 } } },
      commands: [{ atMs: 200, do: 'timeout', node: 'n1' }],
    }),
    600,
  ],
  [
    'hirschberg-sinclair',
    createRingScenario('hirschberg-sinclair', { nodes: createRingNodes([3, 1, 4, 2]) }),
    400,
  ],
  [
    'peterson',
    createRingScenario('peterson', {
      nodes: createRingNodes([3, 1, 4, 2]),
      network: { delayMs: 10, fifo: true },
    }),
    400,
  ],
];

describe('golden traces', () => {
  it.each(TRACES)('%s', async (name, scenario, untilMs) => {
    const run = startScenarioRun(scenario).to(untilMs);

    await expect(formatGoldenTrace(run.steps, run.facts)).toMatchFileSnapshot(`traces/${name}.txt`);
  });
});
