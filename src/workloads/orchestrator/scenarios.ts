/** Built-in orchestrator scenarios: different crashes, and which node detects them. */
import type { Json, ScenarioPreset } from '../../engine/protocol';

type JsonObject = { readonly [key: string]: Json };

function createPreset(
  id: string,
  commands: Json,
  workload: JsonObject = {},
  scenario: JsonObject = {},
): ScenarioPreset {
  return {
    id,
    title: `orchestrator.preset.${id}.title`,
    watch: `orchestrator.preset.${id}.watch`,
    scenario: {
      v: 2,
      algorithm: 'raft',
      nodes: 3,
      seed: '4',
      initial: { leader: 'n1' },
      ...scenario,
      workload: { kind: 'orchestrator', apis: 3, ...workload },
      commands,
      untilMs: 6000,
    },
  };
}

const LEADER_CRASHES: Json = [
  { atMs: 1000, do: 'crash', node: 'n1' },
  { atMs: 1100, do: 'crash', node: 'a1' },
  { atMs: 3000, do: 'crash', node: 'n2' },
  { atMs: 3100, do: 'crash', node: 'a2' },
];

const MAJORITY_CRASHES: Json = [
  { atMs: 1000, do: 'crash', node: ['n1', 'n2'] },
  { atMs: 1100, do: 'crash', node: ['a1', 'a2', 'a3'] },
];

/**
 * Settings that ensure no leader is ever elected: a ring with no initial leader, which starts an
 * election only when a leader fails.
 */
const NO_ELECTION: JsonObject = {
  algorithm: 'ring',
  params: { initiators: 'detector' },
  initial: {},
};

export const scenarios: readonly ScenarioPreset[] = [
  createPreset('respawn', [{ atMs: 1000, do: 'crash', node: 'a2' }]),
  createPreset('worker', [
    { atMs: 1000, do: 'crash', node: 'n2' },
    { atMs: 1020, do: 'crash', node: 'a2' },
  ]),
  createPreset('leader', LEADER_CRASHES),
  createPreset('no-election', LEADER_CRASHES, { elect: false }, NO_ELECTION),
  createPreset('bad-leader', [{ atMs: 2500, do: 'crash', node: 'leader' }], { wrong: 1 }),
  createPreset('majority-gone', MAJORITY_CRASHES),
  createPreset(
    'one-of-two',
    MAJORITY_CRASHES,
    {},
    { algorithm: 'bully', initial: { leader: 'n3' } },
  ),
];
