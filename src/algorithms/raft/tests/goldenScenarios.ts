/**
 * Golden scenarios for Raft: the shared fault scenarios, plus Raft-specific ones for requests,
 * logs, optional features, messages, timers and parameters.
 */
import type { Command, Json } from '../../../engine/protocol';
import { GOLDEN_COMMAND_SCENARIOS } from '../../../tests/golden/commandScenarios';
import type { GoldenScenarioTemplate } from '../../../tests/golden/clusterScenarios';
import { GOLDEN_CLUSTER_SCENARIOS } from '../../../tests/golden/clusterScenarios';

function put(atMs: number, node: string, value: string): Command {
  return { atMs, do: 'request', node, op: { put: ['x', value] } };
}

function get(atMs: number, node: string): Command {
  return { atMs, do: 'request', node, op: { get: 'x' } };
}

/** Scenarios with client requests, initial logs, and Raft's own messages, timers and parameters. */
const CORE_SCENARIOS: readonly GoldenScenarioTemplate[] = [
  {
    name: 'requests and slow disks',
    nodes: 5,
    seed: '61',
    disk: { writeMs: [1, 6] },
    commands: [
      put(700, 'leader', 'one'),
      put(750, 'leader', 'two'),
      { atMs: 900, do: 'request', node: 'follower', op: { get: 'x' } },
      { atMs: 1000, do: 'crash', node: 'leader' },
      put(1900, 'leader', 'three'),
    ],
    untilMs: 3000,
  },
  {
    name: 'conflicting logs are repaired',
    nodes: 7,
    seed: '62',
    params: { noop: true },
    initial: {
      logs: {
        n1: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
        n2: [1, 1, 1, 4, 4, 5, 5, 6, 6],
        n3: [1, 1, 1, 4],
        n4: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
        n5: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
        n6: [1, 1, 1, 4, 4, 4, 4],
        n7: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
      },
    },
    commands: [{ atMs: 100, do: 'timeout', node: 'n1' }, put(600, 'leader', 'new')],
    untilMs: 2000,
  },
  {
    name: 'initial leader with a log is isolated',
    nodes: 5,
    seed: '63',
    initial: { leader: 'n1', logs: { n1: [1, 2], n2: [1, 2], n3: [1, 2], n4: [1] } },
    commands: [
      { atMs: 400, do: 'partition', groups: [['n1', 'n2'], ['rest']] },
      put(600, 'n1', 'lost'),
      put(1300, 'leader', 'kept'),
      { atMs: 2000, do: 'heal' },
    ],
    untilMs: 3500,
  },
  {
    name: 'votes temporarily blocked',
    nodes: 5,
    seed: '64',
    commands: [
      { atMs: 100, do: 'block', types: ['RequestVoteReply'] },
      { atMs: 900, do: 'unblock', types: ['RequestVoteReply'] },
      { atMs: 1500, do: 'block', types: ['AppendEntries'], from: 'leader', to: ['n1', 'n2'] },
    ],
    untilMs: 3000,
  },
  {
    name: 'timeouts that are too short',
    nodes: 5,
    seed: '65',
    params: { electionTimeoutMs: [15, 40], heartbeatMs: 10 },
    network: { delayMs: [5, 25] },
    untilMs: 2000,
  },
  {
    name: 'parameter changes during the run',
    nodes: 5,
    seed: '66',
    commands: [
      { atMs: 800, do: 'set', params: { heartbeatMs: 400 } },
      { atMs: 2000, do: 'set', params: { heartbeatMs: 20, electionTimeoutMs: [80, 120] } },
    ],
    untilMs: 3500,
  },
  {
    name: 'manually chosen timers and writes',
    nodes: 3,
    seed: '67',
    network: { delayMs: 5 },
    disk: { writeMs: 4 },
    commands: [
      { atMs: 50, do: 'hold', kinds: ['timers', 'writes'] },
      { atMs: 400, do: 'choose', node: 'n2', timer: 'election' },
      { atMs: 420, do: 'choose', node: 'n2', write: true },
      { atMs: 421, do: 'choose', node: ['n1', 'n3'], write: true },
      { atMs: 600, do: 'unhold' },
    ],
    untilMs: 1500,
  },
];

const OPTIONAL_FEATURE_SCENARIOS: readonly GoldenScenarioTemplate[] = [
  {
    name: 'server rejoins with PreVote',
    nodes: 5,
    seed: '161',
    params: { preVote: true },
    commands: [
      { atMs: 700, do: 'partition', groups: [['n5'], ['rest']] },
      put(1000, 'leader', 'one'),
      { atMs: 1600, do: 'heal' },
      { atMs: 2200, do: 'crash', node: 'leader' },
    ],
    untilMs: 3500,
  },
  {
    name: 'etcd-style PreVote with ticks',
    nodes: 5,
    seed: '162',
    params: { preVote: true, preVoteReading: 'etcd', checkQuorum: true, tickMs: 25 },
    disk: { writeMs: [1, 6] },
    commands: [
      { atMs: 900, do: 'cut', from: ['n1', 'n2', 'n3'], to: 'n4', oneWay: true },
      { atMs: 1700, do: 'heal' },
      { atMs: 2000, do: 'crash', node: 'leader' },
      { atMs: 2700, do: 'restart', node: 'crashed' },
    ],
    untilMs: 4000,
  },
  {
    name: 'reads under an expiring lease',
    nodes: 5,
    seed: '163',
    params: { reads: 'lease', leaderLease: true, noop: true },
    clocks: { n2: { ppm: 40_000 } },
    commands: [
      put(800, 'leader', 'one'),
      get(900, 'leader'),
      { atMs: 1000, do: 'partition', groups: [['leader', 'any'], ['rest']] },
      get(1050, 'n1'),
      { atMs: 2000, do: 'heal' },
      get(2600, 'leader'),
    ],
    untilMs: 3500,
  },
  {
    name: 'ReadIndex and leadership transfer',
    nodes: 5,
    seed: '164',
    params: { reads: 'readIndex', checkQuorum: true },
    initial: { leader: 'n1', logs: { n1: [1, 1], n2: [1, 1], n3: [1] } },
    commands: [
      get(100, 'n1'),
      { atMs: 300, do: 'act', node: 'n1', action: 'transfer', args: { to: 'n3' } },
      put(301, 'n1', 'refused'),
      get(600, 'leader'),
      put(700, 'leader', 'two'),
      get(900, 'leader'),
      { atMs: 1200, do: 'act', node: 'leader', action: 'transfer' },
    ],
    untilMs: 2500,
  },
];

function change(atMs: number, action: string, args: Json): Command {
  return { atMs, do: 'act', node: 'leader', action, args };
}

const MEMBERSHIP_AND_SNAPSHOT_SCENARIOS: readonly GoldenScenarioTemplate[] = [
  {
    name: 'membership changes',
    nodes: 5,
    seed: '165',
    params: { members: 3, checkQuorum: true, preVote: true },
    disk: { writeMs: [1, 6] },
    commands: [
      put(700, 'leader', 'one'),
      change(800, 'addLearner', 'n4'),
      change(1000, 'promote', 'n4'),
      change(1200, 'change', { add: ['n5'], remove: ['n1', 'n2'] }),
      { atMs: 1205, do: 'crash', node: 'leader' },
      { atMs: 2000, do: 'restart', node: 'crashed' },
      change(3000, 'remove', 'n4'),
      put(3200, 'leader', 'two'),
    ],
    untilMs: 4500,
  },
  {
    name: 'snapshot sent to a lagging follower',
    nodes: 5,
    seed: '166',
    params: { snapshotAfter: 4, noop: true },
    disk: { writeMs: [1, 6] },
    commands: [
      { atMs: 600, do: 'crash', node: 'n5' },
      ...Array.from({ length: 12 }, (_, at) => put(700 + 40 * at, 'leader', `${at}`)),
      { atMs: 1400, do: 'restart', node: 'n5' },
      { atMs: 1800, do: 'crash', node: 'leader' },
      { atMs: 2600, do: 'restart', node: 'crashed' },
    ],
    untilMs: 3500,
  },
];

export const goldenScenarios: readonly GoldenScenarioTemplate[] = [
  ...GOLDEN_CLUSTER_SCENARIOS,
  ...GOLDEN_COMMAND_SCENARIOS,
  ...CORE_SCENARIOS,
  ...OPTIONAL_FEATURE_SCENARIOS,
  ...MEMBERSHIP_AND_SNAPSHOT_SCENARIOS,
];
