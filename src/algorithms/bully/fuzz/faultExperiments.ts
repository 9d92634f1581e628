/**
 * Fault experiments for textbook Bully. Each fault violates one of the algorithm's assumptions. Not
 * covered: duplication and reordering (which may or may not cause a violation), disk loss (Bully
 * stores nothing) and clock jumps (which do not move timers).
 */
import type { Command, Scenario } from '../../../scenario/types';
import { garciaMolinaFaultExperiments } from './faultExperimentsGarciaMolina';
import {
  countElectionAttempts,
  violatesProperty,
  countStepDowns,
  getSelfDeclaredLeadersAtEnd,
  hadSplitBrain,
} from '../../../fuzz/coverage/finishedRunQueries';
import type { FaultExperiment } from '../../../fuzz/coverage/types';

/** IDs of the properties that must hold under any fault. */
const INVARIANTS = ['B4'];

/** Five nodes with n5 as the initial leader. A short ping interval keeps the runs short. */
function createFiveNodeScenario(
  seed: string,
  untilMs: number,
  commands: readonly Command[],
): Scenario {
  return {
    v: 2,
    algorithm: 'bully',
    nodes: 5,
    seed,
    commands,
    untilMs,
    params: { pingEveryMs: 200 },
    initial: { leader: 'n5' },
  };
}

function createExperiment(
  rest: Omit<FaultExperiment, 'algorithm' | 'properties' | 'mustHold'> & Partial<FaultExperiment>,
): FaultExperiment {
  return { algorithm: 'bully', properties: INVARIANTS, mustHold: INVARIANTS, ...rest };
}

/** Crashes the node with the highest ID to trigger an election. */
const CRASH_HIGHEST: Command = { atMs: [300, 400], do: 'crash', node: 'n5' };

const partition = createExperiment({
  id: 'bully/partition',
  what: 'Each side of the partition elects its own coordinator (B5).',
  fault: 'the network is partitioned',
  properties: ['B4', 'B5'],
  mustHold: ['B4', 'B5'],
  scenario: (seed, isFaulty) =>
    createFiveNodeScenario(
      seed,
      1500,
      isFaulty ? [{ atMs: [300, 500], do: 'partition', groups: [['n5', 'any'], ['rest']] }] : [],
    ),
  showsEffect: (run) => getSelfDeclaredLeadersAtEnd(run).length > 1,
});

const slowReplies = createExperiment({
  id: 'bully/delay-over-wait',
  what: 'Two coordinators coexist for longer than one message delay (B3).',
  fault: 'replies take longer than the timeout',
  properties: ['B3', 'B4'],
  scenario: (seed, isFaulty) => ({
    ...createFiveNodeScenario(seed, 2000, [CRASH_HIGHEST]),
    network: { delayMs: isFaulty ? [40, 90] : [5, 15] },
  }),
  showsEffect: (run) => violatesProperty(run, 'B3'),
});

const shortOkTimeout = createExperiment({
  id: 'bully/short-wait',
  what: 'Two nodes declare themselves coordinator because the OK arrives after the timeout.',
  fault: 'the OK timeout is 20 ms and messages take 12 to 15 ms (control: a 50 ms timeout)',
  scenario: (seed, isFaulty) => ({
    ...createFiveNodeScenario(seed, 1500, [CRASH_HIGHEST]),
    network: { delayMs: [12, 15] },
    params: { pingEveryMs: 200, okWaitMs: isFaulty ? 20 : 50 },
  }),
  showsEffect: (run) => hadSplitBrain(run),
});

const pausedCoordinator = createExperiment({
  id: 'bully/pause',
  what: 'The paused coordinator is replaced without knowing it, so two coordinators coexist for longer than one message delay (B3).',
  fault: 'the coordinator pauses for 0.6 s',
  properties: ['B3', 'B4'],
  scenario: (seed, isFaulty) =>
    createFiveNodeScenario(
      seed,
      1500,
      isFaulty ? [{ atMs: [300, 500], do: 'pause', node: 'n5', forMs: 600 }] : [],
    ),
  showsEffect: (run) => violatesProperty(run, 'B3'),
});

const lostAnnouncement = createExperiment({
  id: 'bully/announcement-lost',
  what: 'A new coordinator is elected, but one node never finds out.',
  fault: 'COORDINATOR messages to n1 are dropped',
  scenario: (seed, isFaulty) =>
    createFiveNodeScenario(seed, 1500, [
      ...(isFaulty ? [{ atMs: 100, do: 'block', types: ['COORDINATOR'], to: 'n1' } as const] : []),
      CRASH_HIGHEST,
    ]),
  showsEffect: ({ facts, kernel: { view } }) => {
    const isDeclared = facts.some(
      (fact) => fact.fact === 'belief' && fact.node === 'n4' && fact.leader === 'n4',
    );
    return isDeclared && view.node('n1').belief.leader !== 'n4';
  },
});

const oneWayLinkFailure = createExperiment({
  id: 'bully/one-way-cut',
  what: 'A node that cannot hear from the coordinator keeps starting new elections.',
  fault: 'the network link from n5 to n1 is down, and all other links are up',
  scenario: (seed, isFaulty) =>
    createFiveNodeScenario(
      seed,
      3000,
      isFaulty ? [{ atMs: [200, 400], do: 'cut', from: 'n5', to: 'n1', oneWay: true }] : [],
    ),
  showsEffect: (run) =>
    countElectionAttempts(run, 1_000_000) > 5 && countElectionAttempts(run, 2_500_000) > 0,
});

const highestRestarts = createExperiment({
  id: 'bully/highest-loops',
  what: 'A healthy coordinator is replaced every time the highest node restarts.',
  fault: 'n5 restarts twice (control: it stays down)',
  scenario: (seed, isFaulty) =>
    createFiveNodeScenario(seed, 2500, [
      CRASH_HIGHEST,
      ...(isFaulty
        ? ([
            { atMs: [1000, 1100], do: 'restart', node: 'n5' },
            { atMs: [1200, 1300], do: 'crash', node: 'n5' },
            { atMs: [2000, 2100], do: 'restart', node: 'n5' },
          ] as const)
        : []),
    ]),
  showsEffect: (run) => countStepDowns(run, 0, 'n4') > 1,
});

/**
 * Speeds up the clocks of n1 to n3 by `ppm` parts per million. These are the nodes that wait for an
 * OK reply.
 */
function createFastClocks(ppm: number): NonNullable<Scenario['clocks']> {
  return { n1: { ppm }, n2: { ppm }, n3: { ppm } };
}

const clockDrift = createExperiment({
  id: 'bully/clocks-apart',
  what: 'Two nodes declare themselves coordinator because a fast clock makes the timeout expire early.',
  fault: 'some clocks run 50% fast (control: 0.1% fast)',
  scenario: (seed, isFaulty) => ({
    ...createFiveNodeScenario(seed, 1500, [CRASH_HIGHEST]),
    network: { delayMs: [12, 22] },
    clocks: createFastClocks(isFaulty ? 500_000 : 1_000),
  }),
  showsEffect: (run) => hadSplitBrain(run),
});

const messageLoss = createExperiment({
  id: 'bully/loss',
  what: 'A lost reply is mistaken for a crash, which results in two coordinators.',
  fault: '10% of messages are lost',
  scenario: (seed, isFaulty) => ({
    ...createFiveNodeScenario(seed, 3000, []),
    params: { pingEveryMs: 60 },
    network: { delayMs: [5, 15], loss: isFaulty ? 0.1 : 0 },
  }),
  showsEffect: (run) => hadSplitBrain(run),
});

/** The fault experiments of both Bully variants. */
export const faultExperiments: readonly FaultExperiment[] = [
  partition,
  slowReplies,
  shortOkTimeout,
  pausedCoordinator,
  lostAnnouncement,
  oneWayLinkFailure,
  highestRestarts,
  clockDrift,
  messageLoss,
  ...garciaMolinaFaultExperiments,
];
