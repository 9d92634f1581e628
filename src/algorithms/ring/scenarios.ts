/**
 * The built-in ring scenarios: a typical election, the best and worst cases, and the ways in which
 * a ring fails.
 */
import type { Json, ScenarioPreset } from '../../engine/protocol';

/** Creates nodes with the given IDs, in ring order. */
function createRingNodes(ids: readonly number[]): Json {
  return ids.map((priority, index) => ({ id: `n${index + 1}`, priority }));
}

function createPreset(
  id: string,
  variant: string,
  scenario: { readonly [key: string]: Json },
): ScenarioPreset {
  const { params, ...rest } = scenario;
  return {
    id,
    title: `preset.${id}.title`,
    watch: `preset.${id}.watch`,
    scenario: {
      v: 2,
      algorithm: 'ring',
      nodes: 5,
      seed: '7',
      network: { delayMs: 10 },
      ...rest,
      params: { variant, ...(params as { readonly [name: string]: Json } | undefined) },
    },
  };
}

const INITIAL_LEADER: Json = { leader: 'n5' };

export const scenarios: readonly ScenarioPreset[] = [
  createPreset('typical', 'chang-roberts', { nodes: createRingNodes([3, 1, 4, 2, 5]) }),
  createPreset('best', 'chang-roberts', {}),
  createPreset('worst', 'chang-roberts', { nodes: createRingNodes([5, 4, 3, 2, 1]) }),
  createPreset('lost-token', 'chang-roberts', {
    initial: INITIAL_LEADER,
    commands: [
      { atMs: 200, do: 'crash', node: 'n5' },
      { atMs: 300, do: 'timeout', node: 'n1' },
    ],
  }),
  createPreset('orphan', 'chang-roberts', {
    params: { ackWaitMs: 50, restartMs: 2000, initiators: ['n1'] },
    commands: [{ atMs: 75, do: 'crash', node: 'n5' }],
  }),
  createPreset('passive', 'passive', { params: { initiators: ['n2', 'n4'] } }),
  createPreset('list', 'list', {
    initial: INITIAL_LEADER,
    commands: [
      { atMs: 200, do: 'crash', node: ['n4', 'n5'] },
      { atMs: 300, do: 'timeout', node: 'n1' },
    ],
  }),
  createPreset('two-lists', 'list', {
    initial: INITIAL_LEADER,
    commands: [
      { atMs: 200, do: 'crash', node: 'n5' },
      { atMs: 300, do: 'timeout', node: ['n1', 'n3'] },
    ],
  }),
  createPreset('two-rings', 'list', {
    initial: INITIAL_LEADER,
    commands: [{ atMs: 200, do: 'partition', groups: [['n1', 'n2', 'n3'], ['rest']] }],
  }),
  createPreset('hirschberg-sinclair', 'hirschberg-sinclair', {
    nodes: createRingNodes([3, 8, 1, 5, 2, 7, 4, 6]),
  }),
  createPreset('peterson', 'peterson', { nodes: createRingNodes([3, 8, 1, 5, 2, 7, 4, 6]) }),
];
