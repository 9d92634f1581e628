/**
 * Fault experiments for Raft, which may lose liveness but stays safe unless a disk loses data. Clock
 * jumps are omitted because they do not affect timers.
 */
import type { Command, ScenarioParams } from '../../../engine/protocol';
import { defineFaultExperiments } from '../../../fuzz/coverage/defineFaultExperiments';
import {
  countStepDowns,
  getSelfDeclaredLeadersAtEnd,
  hadSplitBrain,
  isLeaderlessAtEndOfRun,
  violatesProperty,
} from '../../../fuzz/coverage/finishedRunQueries';
import type { Scenario } from '../../../scenario/types';
import type { RaftState } from '../protocol/types';

const SAFETY_PROPERTIES = ['R1', 'R3', 'R4', 'R5', 'R6'];

const BASE = { v: 2, algorithm: 'raft', nodes: 5 } as const;

/** Creates a five-node scenario with n1 as the initial leader. */
export function createScenario(
  seed: string,
  untilMs: number,
  commands: readonly Command[],
): Scenario {
  return { ...BASE, seed, initial: { leader: 'n1' }, commands, untilMs };
}

export function createFeatureScenario(
  seed: string,
  params: ScenarioParams,
  commands: readonly Command[],
): Scenario {
  return { ...createScenario(seed, 2500, commands), params };
}

export function put(atMs: number, node: string, value: string): Command {
  return { atMs, do: 'request', node, op: { put: ['x', value] } };
}

function get(atMs: number, node: string): Command {
  return { atMs, do: 'request', node, op: { get: 'x' } };
}

const ISOLATE_LEADER: Command = { atMs: 400, do: 'partition', groups: [['n1', 'any'], ['rest']] };

const ISOLATE_N2_AND_HEAL: readonly Command[] = [
  { atMs: [200, 300], do: 'partition', groups: [['n2'], ['rest']] },
  { atMs: 1300, do: 'heal' },
];

const CUT_LINKS_TO_N2: readonly Command[] = [
  { atMs: [200, 300], do: 'cut', from: ['n1', 'n3', 'n4', 'n5'], to: 'n2', oneWay: true },
];

/** Partitions the leader and one follower from the other three servers, and then sends it a request. */
export const WRITE_TO_MINORITY: readonly Command[] = [
  { ...ISOLATE_LEADER, atMs: [300, 400] },
  put(1500, 'n1', '1'),
];

function createMinorityScenario(seed: string, isFaulty: boolean): Scenario {
  return createScenario(seed, 2000, isFaulty ? WRITE_TO_MINORITY : WRITE_TO_MINORITY.slice(1));
}

/**
 * Returns clock rates for all nodes. If `isFaulty`, n1 runs at half speed and the others at 1.5
 * times the true speed. Otherwise the rates differ by 1%.
 */
function createSkewedClocks(isFaulty: boolean): NonNullable<Scenario['clocks']> {
  const ppm = isFaulty ? 500_000 : 5_000;
  return { n1: { ppm: -ppm }, n2: { ppm }, n3: { ppm }, n4: { ppm }, n5: { ppm } };
}

export const faultExperiments = defineFaultExperiments('raft', SAFETY_PROPERTIES, {
  'disk-lost': {
    what: 'A server that lost its disk helps elect a leader that is missing a committed entry (R4).',
    fault: "the server's disk is wiped before it restarts",
    mustHold: [],
    mayViolate: ['R4'],
    scenario: (seed, isFaulty) => ({
      ...createScenario(seed, 2500, [
        { atMs: 200, do: 'cut', from: 'n3', to: ['n1', 'n2'] },
        { atMs: [250, 300], do: 'request', node: 'n1', op: { put: ['x', '1'] } },
        { atMs: 400, do: 'crash', node: ['n1', 'n2'] },
        ...(isFaulty ? [{ atMs: 410, do: 'wipe', node: 'n2' } as const] : []),
        { atMs: 420, do: 'heal' },
        { atMs: 430, do: 'restart', node: 'n2' },
      ]),
      nodes: 3,
    }),
    showsEffect: (run) => violatesProperty(run, 'R4'),
  },
  'majority-down': {
    what: 'No leader is elected, because fewer than a majority of the servers are up.',
    fault: 'three of five servers crash (two in the control run)',
    scenario: (seed, isFaulty) =>
      createScenario(seed, 3000, [
        { atMs: [200, 400], do: 'crash', node: isFaulty ? ['n1', 'n2', 'n3'] : ['n1', 'n2'] },
      ]),
    showsEffect: isLeaderlessAtEndOfRun,
  },
  'delay-over-timeout': {
    what: 'There is no stable leader, because candidates time out again before the replies arrive.',
    fault: 'messages take longer than the election timeout',
    scenario: (seed, isFaulty) => ({
      ...BASE,
      seed,
      untilMs: 3000,
      network: { delayMs: isFaulty ? [250, 450] : [5, 15] },
    }),
    showsEffect: (run) => isLeaderlessAtEndOfRun(run) || countStepDowns(run) > 1,
  },
  'two-leaders': {
    what: 'Two servers are leaders at the same time, in different terms, without violating safety.',
    fault: 'a partition isolates the old leader and one follower',
    scenario: createMinorityScenario,
    showsEffect: hadSplitBrain,
  },
  'minority-waits': {
    what: 'A request sent to the leader on the minority side is never committed.',
    fault: 'a partition isolates the leader and one follower',
    scenario: createMinorityScenario,
    showsEffect: ({ kernel }) => {
      const { stable, commitIndex } = kernel.view.node('n1').state as RaftState;
      return stable.log.length > commitIndex;
    },
  },
  'one-way-cut': {
    what: 'A server that can send but not receive messages deposes one leader after another.',
    fault: 'all links to n2 are cut in one direction, so it receives nothing',
    scenario: (seed, isFaulty) => createScenario(seed, 2000, isFaulty ? CUT_LINKS_TO_N2 : []),
    showsEffect: (run) => countStepDowns(run) > 2,
  },
  'returning-server': {
    what: 'A previously isolated server rejoins with a high term and deposes a healthy leader.',
    fault: 'n2 is isolated for one second',
    scenario: (seed, isFaulty) => createScenario(seed, 2000, isFaulty ? ISOLATE_N2_AND_HEAL : []),
    showsEffect: (run) => countStepDowns(run, 1_300_000) > 0,
  },
  'equal-timeouts': {
    what: 'Every election ends in a split vote, so there is never a leader.',
    fault: 'all election timeouts are 150 ms (150 to 300 ms in the control run)',
    scenario: (seed, isFaulty) => ({
      ...BASE,
      seed,
      untilMs: 3000,
      params: { electionTimeoutMs: isFaulty ? [150, 150] : [150, 300] },
    }),
    showsEffect: (run) => run.facts.every((fact) => fact.fact !== 'seated'),
  },
  'clocks-apart': {
    what: "A healthy leader is deposed because its followers' faster clocks time out between heartbeats.",
    fault: 'clocks run at 0.5 and 1.5 times the true rate (1% apart in the control run)',
    scenario: (seed, isFaulty) => ({
      ...createScenario(seed, 2000, []),
      clocks: createSkewedClocks(isFaulty),
    }),
    showsEffect: (run) => countStepDowns(run) > 0,
  },
  'paused-leader': {
    what: 'A paused leader resumes and still believes it is the leader, although it has been replaced.',
    fault: 'the leader pauses for one second',
    scenario: (seed, isFaulty) =>
      createScenario(
        seed,
        1600,
        isFaulty ? [{ atMs: [200, 300], do: 'pause', node: 'n1', forMs: 1000 }] : [],
      ),
    showsEffect: (run) => hadSplitBrain(run) && getSelfDeclaredLeadersAtEnd(run).length === 1,
  },

  // The rest concern optional features. Most inject the same fault in both runs, and differ only in
  // whether the feature is enabled.
  'stale-read': {
    what: 'A stale leader serves a read with an outdated value (R14).',
    fault:
      'any server that believes it is the leader serves reads immediately (ReadIndex in the control run)',
    mayViolate: ['R14'],
    scenario: (seed, isFaulty) =>
      createFeatureScenario(seed, { reads: isFaulty ? 'leader' : 'readIndex' }, [
        put(200, 'n1', 'old'),
        ISOLATE_LEADER,
        put(1300, 'leader', 'new'),
        get(1500, 'n1'),
        { atMs: 2000, do: 'heal' },
      ]),
    showsEffect: (run) => violatesProperty(run, 'R14'),
  },
  'lease-drift': {
    what: 'A leader still trusts its lease after a new leader has been elected and has committed a write (R14).',
    fault:
      "the leader's clock runs at a third of the rate of the other clocks (1% apart in the control run)",
    mayViolate: ['R14'],
    scenario: (seed, isFaulty) => ({
      ...createFeatureScenario(seed, { reads: 'lease', leaderLease: true, heartbeatMs: 10 }, [
        put(200, 'n1', 'old'),
        ISOLATE_LEADER,
        ...[540, 580, 620].map((atMs) => put(atMs, 'leader', 'new')),
        ...[560, 600, 640, 660].map((atMs) => get(atMs, 'n1')),
      ]),
      clocks: createSkewedClocks(isFaulty),
    }),
    showsEffect: (run) => violatesProperty(run, 'R14'),
  },
  'no-pre-vote': {
    what: 'A previously isolated server rejoins with a high term and deposes a healthy leader.',
    fault: 'PreVote is disabled (enabled in the control run)',
    scenario: (seed, isFaulty) =>
      createFeatureScenario(seed, { preVote: !isFaulty }, ISOLATE_N2_AND_HEAL),
    showsEffect: (run) => countStepDowns(run, 1_300_000) > 0,
  },
  'no-check-quorum': {
    what: 'A server that can send but not receive messages deposes one leader after another.',
    fault: 'PreVote and CheckQuorum are disabled (both enabled in the control run)',
    scenario: (seed, isFaulty) =>
      createFeatureScenario(seed, { preVote: !isFaulty, checkQuorum: !isFaulty }, CUT_LINKS_TO_N2),
    showsEffect: (run) => countStepDowns(run) > 2,
  },
  'deaf-leader': {
    what: 'The servers keep following a leader that cannot receive their replies, and no new leader is elected.',
    fault: 'CheckQuorum is disabled (enabled in the control run)',
    scenario: (seed, isFaulty) =>
      createFeatureScenario(seed, { checkQuorum: !isFaulty }, [
        { atMs: [200, 300], do: 'cut', from: ['n2', 'n3', 'n4', 'n5'], to: 'n1', oneWay: true },
        put(500, 'n1', 'lost'),
      ]),
    showsEffect: (run) => getSelfDeclaredLeadersAtEnd(run).join() === 'n1',
  },
});
