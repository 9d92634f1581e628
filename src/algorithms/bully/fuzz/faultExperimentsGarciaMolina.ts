/**
 * Fault experiments for Garcia-Molina's original Bully algorithm. It halts all other nodes before a
 * new coordinator takes over, so there are never two coordinators (B7) while its assumptions hold.
 * Each fault here violates one assumption. Not covered: duplication and reordering (its links rule
 * them out), disk loss and clock jumps.
 */
import type { Command, Scenario } from '../../../scenario/types';
import {
  countElectionAttempts,
  violatesProperty,
  countStepDowns,
  getSelfDeclaredLeadersAtEnd,
  hadSplitBrain,
} from '../../../fuzz/coverage/finishedRunQueries';
import type { FaultExperiment } from '../../../fuzz/coverage/types';

/** IDs of the properties that must hold under any fault. */
const INVARIANTS = ['B9'];

/** Five nodes with n5 as the initial coordinator, which polls the other nodes frequently. */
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
    params: { variant: 'garcia-molina', pingEveryMs: 200 },
    initial: { leader: 'n5' },
  };
}

function createExperiment(
  rest: Omit<FaultExperiment, 'algorithm' | 'properties' | 'mustHold'> & Partial<FaultExperiment>,
): FaultExperiment {
  return { algorithm: 'bully', properties: INVARIANTS, mustHold: INVARIANTS, ...rest };
}

const CRASH_HIGHEST: Command = { atMs: [300, 400], do: 'crash', node: 'n5' };

const partition = createExperiment({
  id: 'bully/original-partition',
  what: 'Each side of the partition elects its own coordinator (B5).',
  fault: 'the network is partitioned',
  properties: ['B5', 'B9'],
  mustHold: ['B5', 'B9'],
  scenario: (seed, isFaulty) =>
    createFiveNodeScenario(
      seed,
      2500,
      isFaulty ? [{ atMs: [300, 500], do: 'partition', groups: [['n5', 'any'], ['rest']] }] : [],
    ),
  showsEffect: (run) => getSelfDeclaredLeadersAtEnd(run).length > 1,
});

const slowReplies = createExperiment({
  id: 'bully/original-delay-over-wait',
  what: 'A live node is assumed to be down, so two nodes disagree about the coordinator (B7).',
  fault: 'replies take longer than the call timeout',
  properties: ['B7', 'B9'],
  scenario: (seed, isFaulty) => ({
    ...createFiveNodeScenario(seed, 3000, [CRASH_HIGHEST]),
    network: { delayMs: isFaulty ? [15, 60] : [5, 15] },
  }),
  showsEffect: (run) => violatesProperty(run, 'B7'),
});

const pausedCoordinator = createExperiment({
  id: 'bully/original-pause',
  what: 'The paused coordinator cannot be halted, which results in two coordinators.',
  fault: 'the coordinator pauses for one second',
  scenario: (seed, isFaulty) =>
    createFiveNodeScenario(
      seed,
      2500,
      isFaulty ? [{ atMs: [300, 500], do: 'pause', node: 'n5', forMs: 1000 }] : [],
    ),
  showsEffect: (run) => hadSplitBrain(run),
});

const messageLoss = createExperiment({
  id: 'bully/original-loss',
  what: 'A lost Halt leaves a node following its old coordinator after a new one has taken over (B7).',
  fault: 'n5 crashes and 10% of messages are lost (control: the crash alone)',
  properties: ['B7', 'B9'],
  scenario: (seed, isFaulty) => ({
    ...createFiveNodeScenario(seed, 3000, [CRASH_HIGHEST]),
    network: { delayMs: [5, 15], loss: isFaulty ? 0.1 : 0 },
  }),
  showsEffect: (run) => violatesProperty(run, 'B7'),
});

const clockDrift = createExperiment({
  id: 'bully/original-clocks-apart',
  what: 'A fast clock makes a call time out before the reply arrives, which results in two coordinators (B7).',
  fault: 'some clocks run 50% fast (control: 0.1% fast)',
  properties: ['B7', 'B9'],
  scenario: (seed, isFaulty) => {
    const ppm = isFaulty ? 500_000 : 1_000;
    return {
      ...createFiveNodeScenario(seed, 2500, [CRASH_HIGHEST]),
      network: { delayMs: [14, 22] },
      clocks: { n2: { ppm }, n3: { ppm } },
    };
  },
  showsEffect: (run) => violatesProperty(run, 'B7'),
});

const oneWayLinkFailure = createExperiment({
  id: 'bully/original-one-way-cut',
  what: 'A node that cannot hear from the coordinator keeps starting new elections.',
  fault: 'the network link from n5 to n1 is down, and all other links are up',
  scenario: (seed, isFaulty) =>
    createFiveNodeScenario(
      seed,
      4000,
      isFaulty ? [{ atMs: [200, 400], do: 'cut', from: 'n5', to: 'n1', oneWay: true }] : [],
    ),
  showsEffect: (run) =>
    countElectionAttempts(run, 1_000_000) > 5 && countElectionAttempts(run, 3_000_000) > 0,
});

const highestRestarts = createExperiment({
  id: 'bully/original-highest-loops',
  what: 'A healthy coordinator is halted every time the highest node restarts.',
  fault: 'n5 restarts twice (control: it stays down)',
  scenario: (seed, isFaulty) =>
    createFiveNodeScenario(seed, 4000, [
      CRASH_HIGHEST,
      ...(isFaulty
        ? ([
            { atMs: [1500, 1600], do: 'restart', node: 'n5' },
            { atMs: [2000, 2100], do: 'crash', node: 'n5' },
            { atMs: [3300, 3400], do: 'restart', node: 'n5' },
          ] as const)
        : []),
    ]),
  showsEffect: (run) => countStepDowns(run, 0, 'n4') > 1,
});

export const garciaMolinaFaultExperiments: readonly FaultExperiment[] = [
  partition,
  slowReplies,
  pausedCoordinator,
  messageLoss,
  clockDrift,
  oneWayLinkFailure,
  highestRestarts,
];
