/** Test scenarios that cover every kind of membership change. */
import type { Command, Json } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';

export const createActionCommand = (
  atMs: number,
  action: string,
  args: Json,
  node = 'n1',
): Command => ({
  atMs,
  do: 'act',
  node,
  action,
  args,
});

/** The first `members` nodes form the cluster, n1 is the leader, and every message takes 10 ms. */
export function createMembershipTestScenario(
  nodes: number,
  members: number,
  commands: readonly Command[],
  overrides: Partial<Scenario> = {},
): Scenario {
  return {
    v: 2,
    algorithm: 'raft',
    nodes,
    seed: '1',
    network: { delayMs: 10 },
    initial: { leader: 'n1' },
    commands: [{ atMs: 20, do: 'request', node: 'n1', op: { put: ['x', '1'] } }, ...commands],
    ...overrides,
    params: { members, ...overrides.params },
  } as Scenario;
}

const JOINT = { add: ['n4', 'n5'], remove: ['n2', 'n3'] };
/** The leader crashes before it can complete the joint configuration. */
const crashDuringJointConsensus = (
  overrides: Partial<Scenario>,
  ...commands: readonly Command[]
): Scenario =>
  createMembershipTestScenario(
    5,
    3,
    [
      createActionCommand(100, 'change', JOINT),
      { atMs: 115, do: 'crash', node: 'n1' },
      ...commands,
    ],
    overrides,
  );

/** n2 has the joint configuration but lacks the entry after it. */
const electLaggingCandidate = (overrides: Partial<Scenario>): Scenario =>
  createMembershipTestScenario(
    5,
    3,
    [
      createActionCommand(100, 'change', JOINT),
      { atMs: 112, do: 'cut', from: 'n1', to: 'n2' },
      { atMs: 113, do: 'request', node: 'n1', op: { put: ['x', '2'] } },
      { atMs: 116, do: 'crash', node: 'n1' },
      { atMs: 125, do: 'timeout', node: 'n2' },
    ],
    overrides,
  );

/** The leader is asked to demote n2 while it transfers leadership to n2. */
export const MEMBERSHIP_CHANGE_DURING_TRANSFER_SCENARIO = createMembershipTestScenario(3, 3, [
  createActionCommand(100, 'transfer', 'n2'),
  createActionCommand(101, 'demote', 'n2'),
]);

/** TimeoutNow is so slow that the transfer times out, and n2 is demoted before the message arrives. */
export const LATE_TIMEOUT_NOW_SCENARIO = createMembershipTestScenario(3, 3, [
  { atMs: 110, do: 'set', network: { delayMs: 400 } },
  createActionCommand(111, 'transfer', 'n2'),
  { atMs: 112, do: 'set', network: { delayMs: 10 } },
  createActionCommand(300, 'demote', 'n2'),
]);

export const MEMBERSHIP_TEST_SCENARIOS: readonly Scenario[] = [
  MEMBERSHIP_CHANGE_DURING_TRANSFER_SCENARIO,
  LATE_TIMEOUT_NOW_SCENARIO,
  // A reply from n3 is in flight when n3 is removed.
  createMembershipTestScenario(3, 3, [
    createActionCommand(80, 'add', 'n9'),
    createActionCommand(90, 'add', 'n3'),
    createActionCommand(105, 'remove', 'n3'),
  ]),
  // Changes the membership one server at a time, ending with a single voter that commits alone.
  createMembershipTestScenario(4, 1, [
    createActionCommand(100, 'add', 'n2'),
    createActionCommand(200, 'addLearner', 'n3'),
    createActionCommand(300, 'promote', 'n3'),
    createActionCommand(400, 'demote', 'n3'),
    createActionCommand(500, 'remove', 'n3'),
    createActionCommand(600, 'demote', 'n2'),
    createActionCommand(700, 'promote', 'n2'),
    createActionCommand(800, 'remove', 'n2'),
    createActionCommand(900, 'remove', 'n1'),
    createActionCommand(950, 'add', 'n1'),
  ]),
  createMembershipTestScenario(5, 3, [
    createActionCommand(100, 'change', { add: ['n4', 'n5'], careless: true }),
  ]),
  // A request made before the membership change is committed by majorities of both the old and the
  // new voters.
  createMembershipTestScenario(5, 3, [
    createActionCommand(100, 'addLearner', ['n4', 'n5']),
    { atMs: 299, do: 'request', node: 'n1', op: { put: ['x', '2'] } },
    createActionCommand(300, 'promote', ['n4', 'n5']),
  ]),
  crashDuringJointConsensus({}),
  // The new leader's no-op entry is lost, so the old and the new voters first acknowledge only
  // older entries.
  crashDuringJointConsensus(
    {},
    createActionCommand(45, 'addLearner', ['n4', 'n5']),
    { atMs: 125, do: 'timeout', node: 'n2' },
    { atMs: 146, do: 'block', types: ['AppendEntries'] },
    { atMs: 160, do: 'unblock', types: ['AppendEntries'] },
  ),
  electLaggingCandidate({}),
  electLaggingCandidate({ params: { preVote: true } }),
  crashDuringJointConsensus({ params: { preVote: true } }),
  crashDuringJointConsensus({ params: { noop: true } }),
  // A server restarts after compacting its log.
  createMembershipTestScenario(
    3,
    3,
    [
      { atMs: 60, do: 'request', node: 'n1', op: { put: ['x', '2'] } },
      { atMs: 120, do: 'request', node: 'n1', op: { put: ['x', '3'] } },
      { atMs: 200, do: 'crash', node: 'n2' },
      { atMs: 210, do: 'restart', node: 'n2' },
    ],
    { params: { snapshotAfter: 1 } },
  ),
  // During joint consensus, the quorum check needs majorities of both the old and the new voters.
  // Here the check passes once and then fails.
  createMembershipTestScenario(
    5,
    3,
    [
      createActionCommand(100, 'change', JOINT),
      { atMs: 101, do: 'block', types: ['AppendEntriesReply'], from: ['n4', 'n5'] },
      { atMs: 105, do: 'timeout', node: 'n1', timer: 'quorum' },
      { atMs: 400, do: 'timeout', node: 'n1', timer: 'quorum' },
    ],
    { params: { checkQuorum: true } },
  ),
];
