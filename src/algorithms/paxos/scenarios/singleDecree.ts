/**
 * Built-in single-decree Paxos scenarios: the typical, best and worst cases, and its limitations.
 */
import type { Json, ScenarioPreset } from '../../../engine/protocol';

function definePreset(id: string, scenario: { readonly [key: string]: Json }): ScenarioPreset {
  const { params, ...rest } = scenario;
  return {
    id,
    title: `preset.${id}.title`,
    watch: `preset.${id}.watch`,
    scenario: {
      v: 2,
      algorithm: 'paxos',
      nodes: 5,
      seed: '7',
      network: { delayMs: 10 },
      ...rest,
      params: { variant: 'single', ...(params as { readonly [name: string]: Json } | undefined) },
    },
  };
}

/**
 * Defines a scenario with two competing proposers. The second starts 1.5 message delays after the
 * first.
 */
function defineDuelPreset(id: string, retryMs: number): ScenarioPreset {
  return definePreset(id, {
    nodes: 3,
    params: { proposers: ['n1', 'n2'], proposeAtMs: [0, 15], retryMs },
  });
}

export const singleDecreeScenarios: readonly ScenarioPreset[] = [
  definePreset('typical', { network: { delayMs: [5, 15] } }),
  definePreset('best', { params: { proposers: ['n5'] } }),
  defineDuelPreset('duel', 30),
  defineDuelPreset('duel-ends', 42),
  definePreset('bound', {
    params: { proposers: ['n1', 'n5'], proposeAtMs: [0, 100] },
    // n1 crashes after its Accept has reached the acceptors but before their replies arrive.
    commands: [{ atMs: 35, do: 'crash', node: 'n1' }],
  }),
  definePreset('dead-leader', {
    params: { proposers: ['n5'] },
    commands: [
      { atMs: 100, do: 'crash', node: 'n5' },
      { atMs: 200, do: 'crash', node: 'n1' },
      { atMs: 250, do: 'restart', node: 'n1' },
      { atMs: 400, do: 'timeout', node: 'n1' },
    ],
  }),
  definePreset('no-majority', {
    params: { proposers: ['n1', 'n2'], proposeAtMs: [100] },
    commands: [
      { atMs: 50, do: 'crash', node: ['n3', 'n4', 'n5'] },
      { atMs: 2000, do: 'restart', node: 'n3' },
    ],
  }),
];
