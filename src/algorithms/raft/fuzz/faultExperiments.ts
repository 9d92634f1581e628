/**
 * Fault experiments for Raft, which may lose liveness but stays safe unless a disk loses data.
 * Optional features have their own experiments. Clock jumps are omitted because they do not affect
 * timers.
 */
import type { Command, Scenario } from '../../../scenario/types';
import type { RaftNodeTransition } from '../properties/stateAccessors';
import {
  violatesProperty,
  countStepDowns,
  isLeaderlessAtEndOfRun,
  getSelfDeclaredLeadersAtEnd,
  hadSplitBrain,
} from '../../../fuzz/coverage/finishedRunQueries';
import { optionalFeatureFaultExperiments } from './optionalFeatureFaultExperiments';
import type { FaultExperiment } from '../../../fuzz/coverage/types';

type RaftState = RaftNodeTransition['after'];

const SAFETY_PROPERTIES = ['R1', 'R3', 'R4', 'R5', 'R6'];

/** Creates a five-node scenario with n1 as the initial leader. */
function createFiveNodeScenario(
  seed: string,
  untilMs: number,
  commands: readonly Command[],
): Scenario {
  return { v: 2, algorithm: 'raft', nodes: 5, seed, initial: { leader: 'n1' }, commands, untilMs };
}

function createExperiment(
  rest: Omit<FaultExperiment, 'algorithm' | 'properties' | 'mustHold'> & Partial<FaultExperiment>,
): FaultExperiment {
  return { algorithm: 'raft', properties: SAFETY_PROPERTIES, mustHold: SAFETY_PROPERTIES, ...rest };
}

/** Partitions the leader and one follower from the other three servers. */
export function createMinorityPartitionScenario(seed: string, healMs: number | null): Scenario {
  const heal: readonly Command[] = healMs === null ? [] : [{ atMs: healMs, do: 'heal' }];
  return createFiveNodeScenario(seed, 2000, [
    { atMs: [300, 400], do: 'partition', groups: [['n1', 'any'], ['rest']] },
    { atMs: 1500, do: 'request', node: 'n1', op: { put: ['x', '1'] } },
    ...heal,
  ]);
}

const diskLost = createExperiment({
  id: 'raft/disk-lost',
  what: 'A server that lost its disk helps elect a leader that is missing a committed entry (R4).',
  fault: "the server's disk is wiped before it restarts",
  properties: ['R4'],
  mustHold: [],
  scenario: (seed, isFaulty) => ({
    ...createFiveNodeScenario(seed, 2500, [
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
});

const majorityDown = createExperiment({
  id: 'raft/majority-down',
  what: 'No leader is elected, because fewer than a majority of the servers are up.',
  fault: 'three of five servers crash (two in the control run)',
  scenario: (seed, isFaulty) =>
    createFiveNodeScenario(seed, 3000, [
      { atMs: [200, 400], do: 'crash', node: isFaulty ? ['n1', 'n2', 'n3'] : ['n1', 'n2'] },
    ]),
  showsEffect: isLeaderlessAtEndOfRun,
});

const slowMessages = createExperiment({
  id: 'raft/delay-over-timeout',
  what: 'There is no stable leader, because candidates time out again before the replies arrive.',
  fault: 'messages take longer than the election timeout',
  scenario: (seed, isFaulty) => ({
    v: 2,
    algorithm: 'raft',
    nodes: 5,
    seed,
    untilMs: 3000,
    network: { delayMs: isFaulty ? [250, 450] : [5, 15] },
  }),
  showsEffect: (run) => isLeaderlessAtEndOfRun(run) || countStepDowns(run) > 1,
});

const twoLeaders = createExperiment({
  id: 'raft/two-leaders',
  what: 'Two servers are leaders at the same time, in different terms, without violating safety.',
  fault: 'a partition isolates the old leader and one follower',
  scenario: (seed, isFaulty) =>
    isFaulty
      ? createMinorityPartitionScenario(seed, null)
      : createFiveNodeScenario(
          seed,
          2000,
          createMinorityPartitionScenario(seed, null).commands?.slice(1) ?? [],
        ),
  showsEffect: (run) => hadSplitBrain(run),
});

const minorityWaits = createExperiment({
  id: 'raft/minority-waits',
  what: 'A request sent to the leader on the minority side is never committed.',
  fault: 'a partition isolates the leader and one follower',
  scenario: (seed, isFaulty) =>
    isFaulty
      ? createMinorityPartitionScenario(seed, null)
      : createFiveNodeScenario(
          seed,
          2000,
          createMinorityPartitionScenario(seed, null).commands?.slice(1) ?? [],
        ),
  showsEffect: ({ kernel }) => {
    const { stable, commitIndex } = kernel.view.node('n1').state as RaftState;
    return stable.log.length > commitIndex;
  },
});

const oneWayCut = createExperiment({
  id: 'raft/one-way-cut',
  what: 'A server that can send but not receive messages deposes one leader after another.',
  fault: 'all links to n2 are cut in one direction, so it receives nothing',
  scenario: (seed, isFaulty) =>
    createFiveNodeScenario(
      seed,
      2000,
      isFaulty
        ? [{ atMs: [200, 300], do: 'cut', from: ['n1', 'n3', 'n4', 'n5'], to: 'n2', oneWay: true }]
        : [],
    ),
  showsEffect: (run) => countStepDowns(run) > 2,
});

const rejoiningServer = createExperiment({
  id: 'raft/returning-server',
  what: 'A previously isolated server rejoins with a high term and deposes a healthy leader.',
  fault: 'n2 is isolated for one second',
  scenario: (seed, isFaulty) =>
    createFiveNodeScenario(
      seed,
      2000,
      isFaulty
        ? [
            { atMs: [200, 300], do: 'partition', groups: [['n2'], ['rest']] },
            { atMs: 1300, do: 'heal' },
          ]
        : [],
    ),
  showsEffect: (run) => countStepDowns(run, 1_300_000) > 0,
});

const equalTimeouts = createExperiment({
  id: 'raft/equal-timeouts',
  what: 'Every election ends in a split vote, so there is never a leader.',
  fault: 'all election timeouts are 150 ms (150 to 300 ms in the control run)',
  scenario: (seed, isFaulty) => ({
    v: 2,
    algorithm: 'raft',
    nodes: 5,
    seed,
    untilMs: 3000,
    params: { electionTimeoutMs: isFaulty ? [150, 150] : [150, 300] },
  }),
  showsEffect: (run) => run.facts.every((fact) => fact.fact !== 'seated'),
});

/** Makes n1's clock slow and all other clocks fast by `ppm` parts per million. */
function createSkewedClocks(ppm: number): NonNullable<Scenario['clocks']> {
  return { n1: { ppm: -ppm }, n2: { ppm }, n3: { ppm }, n4: { ppm }, n5: { ppm } };
}

const clockDrift = createExperiment({
  id: 'raft/clocks-apart',
  what: "A healthy leader is deposed because its followers' faster clocks time out between heartbeats.",
  fault: 'clocks run at 0.5 and 1.5 times the true rate (1% apart in the control run)',
  scenario: (seed, isFaulty) => ({
    ...createFiveNodeScenario(seed, 2000, []),
    clocks: createSkewedClocks(isFaulty ? 500_000 : 5_000),
  }),
  showsEffect: (run) => countStepDowns(run) > 0,
});

const pausedLeader = createExperiment({
  id: 'raft/paused-leader',
  what: 'A paused leader resumes and still believes it is the leader, although it has been replaced.',
  fault: 'the leader pauses for one second',
  scenario: (seed, isFaulty) =>
    createFiveNodeScenario(
      seed,
      1600,
      isFaulty ? [{ atMs: [200, 300], do: 'pause', node: 'n1', forMs: 1000 }] : [],
    ),
  showsEffect: (run) => hadSplitBrain(run) && getSelfDeclaredLeadersAtEnd(run).length === 1,
});

export const faultExperiments: readonly FaultExperiment[] = [
  diskLost,
  majorityDown,
  slowMessages,
  twoLeaders,
  minorityWaits,
  oneWayCut,
  rejoiningServer,
  equalTimeouts,
  clockDrift,
  pausedLeader,
  ...optionalFeatureFaultExperiments,
];
