/**
 * Fault experiments for Raft's optional features: PreVote, CheckQuorum, ReadIndex, and leases under
 * clock drift. Most inject the same fault in both runs and differ only in whether the feature is
 * enabled.
 */
import type { Command, Scenario } from '../../../scenario/types';
import {
  violatesProperty,
  countStepDowns,
  getSelfDeclaredLeadersAtEnd,
} from '../../../fuzz/coverage/finishedRunQueries';
import type { FaultExperiment } from '../../../fuzz/coverage/types';

const SAFETY_PROPERTIES = ['R1', 'R3', 'R4', 'R5', 'R6'];

type Params = NonNullable<Scenario['params']>;

/** Creates a five-node scenario with n1 as the initial leader. */
function createFiveNodeScenario(
  seed: string,
  params: Params,
  commands: readonly Command[],
): Scenario {
  const initial = { leader: 'n1' };
  return { v: 2, algorithm: 'raft', nodes: 5, seed, params, initial, commands, untilMs: 2500 };
}

function createExperiment(
  rest: Omit<FaultExperiment, 'algorithm' | 'properties' | 'mustHold'> & Partial<FaultExperiment>,
): FaultExperiment {
  return { algorithm: 'raft', properties: SAFETY_PROPERTIES, mustHold: SAFETY_PROPERTIES, ...rest };
}

function put(atMs: number, node: string, value: string): Command {
  return { atMs, do: 'request', node, op: { put: ['x', value] } };
}

function get(atMs: number, node: string): Command {
  return { atMs, do: 'request', node, op: { get: 'x' } };
}

const ISOLATE_LEADER: Command = { atMs: 400, do: 'partition', groups: [['n1', 'any'], ['rest']] };

const staleRead = createExperiment({
  id: 'raft/stale-read',
  what: 'A stale leader serves a read with an outdated value (R14).',
  fault:
    'any server that believes it is the leader serves reads immediately (ReadIndex in the control run)',
  properties: [...SAFETY_PROPERTIES, 'R14'],
  scenario: (seed, isFaulty) =>
    createFiveNodeScenario(seed, { reads: isFaulty ? 'leader' : 'readIndex' }, [
      put(200, 'n1', 'old'),
      ISOLATE_LEADER,
      put(1300, 'leader', 'new'),
      get(1500, 'n1'),
      { atMs: 2000, do: 'heal' },
    ]),
  showsEffect: (run) => violatesProperty(run, 'R14'),
});

/**
 * Returns clock rates for all nodes. If `isFaulty`, n1 runs at half speed and the others at 1.5
 * times the true speed. Otherwise the rates differ by 1%.
 */
function createSkewedClocks(isFaulty: boolean): NonNullable<Scenario['clocks']> {
  const ppm = isFaulty ? 500_000 : 5_000;
  return { n1: { ppm: -ppm }, n2: { ppm }, n3: { ppm }, n4: { ppm }, n5: { ppm } };
}

const leaseDrift = createExperiment({
  id: 'raft/lease-drift',
  what: 'A leader still trusts its lease after a new leader has been elected and has committed a write (R14).',
  fault:
    "the leader's clock runs at a third of the rate of the other clocks (1% apart in the control run)",
  properties: [...SAFETY_PROPERTIES, 'R14'],
  scenario: (seed, isFaulty) => ({
    ...createFiveNodeScenario(seed, { reads: 'lease', leaderLease: true, heartbeatMs: 10 }, [
      put(200, 'n1', 'old'),
      ISOLATE_LEADER,
      ...[540, 580, 620].map((atMs) => put(atMs, 'leader', 'new')),
      ...[560, 600, 640, 660].map((atMs) => get(atMs, 'n1')),
    ]),
    clocks: createSkewedClocks(isFaulty),
  }),
  showsEffect: (run) => violatesProperty(run, 'R14'),
});

const termInflation = createExperiment({
  id: 'raft/no-pre-vote',
  what: 'A previously isolated server rejoins with a high term and deposes a healthy leader.',
  fault: 'PreVote is disabled (enabled in the control run)',
  scenario: (seed, isFaulty) =>
    createFiveNodeScenario(seed, { preVote: !isFaulty }, [
      { atMs: [200, 300], do: 'partition', groups: [['n2'], ['rest']] },
      { atMs: 1300, do: 'heal' },
    ]),
  showsEffect: (run) => countStepDowns(run, 1_300_000) > 0,
});

const livelock = createExperiment({
  id: 'raft/no-check-quorum',
  what: 'A server that can send but not receive messages deposes one leader after another.',
  fault: 'PreVote and CheckQuorum are disabled (both enabled in the control run)',
  scenario: (seed, isFaulty) =>
    createFiveNodeScenario(seed, { preVote: !isFaulty, checkQuorum: !isFaulty }, [
      { atMs: [200, 300], do: 'cut', from: ['n1', 'n3', 'n4', 'n5'], to: 'n2', oneWay: true },
    ]),
  showsEffect: (run) => countStepDowns(run) > 2,
});

const leaderCannotReceive = createExperiment({
  id: 'raft/deaf-leader',
  what: 'The servers keep following a leader that cannot receive their replies, and no new leader is elected.',
  fault: 'CheckQuorum is disabled (enabled in the control run)',
  scenario: (seed, isFaulty) =>
    createFiveNodeScenario(seed, { checkQuorum: !isFaulty }, [
      { atMs: [200, 300], do: 'cut', from: ['n2', 'n3', 'n4', 'n5'], to: 'n1', oneWay: true },
      put(500, 'n1', 'lost'),
    ]),
  showsEffect: (run) => getSelfDeclaredLeadersAtEnd(run).join() === 'n1',
});

export const optionalFeatureFaultExperiments: readonly FaultExperiment[] = [
  staleRead,
  leaseDrift,
  termInflation,
  livelock,
  leaderCannotReceive,
];

/** A client request arrives during a leadership transfer. */
export function createRequestDuringTransferScenario(seed: string): Scenario {
  return createFiveNodeScenario(seed, {}, [
    { atMs: [200, 300], do: 'partition', groups: [['n3'], ['rest']] },
    { atMs: 400, do: 'act', node: 'n1', action: 'transfer', args: { to: 'n3' } },
    put(450, 'n1', 'refused'),
  ]);
}

/**
 * The transfer target receives TimeoutNow twice, and is already in a higher term the second time.
 */
export function createDuplicateTimeoutNowScenario(seed: string): Scenario {
  return createFiveNodeScenario(seed, {}, [
    { atMs: 300, do: 'set', network: { duplicate: 1 } },
    { atMs: 400, do: 'act', node: 'n1', action: 'transfer', args: { to: 'n3' } },
    { atMs: 450, do: 'set', network: { duplicate: 0 } },
  ]);
}
