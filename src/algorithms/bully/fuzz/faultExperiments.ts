/**
 * Fault experiments for both variants. Each fault violates one of the algorithm's assumptions. Not covered: disk loss
 * (Bully stores nothing), clock jumps (which do not move timers), and duplication and reordering (which may or may not
 * cause a violation in the textbook variant, and which the Garcia-Molina variant's links rule out).
 */
import {
  defineCluster,
  defineFaultExperiments,
} from '../../../fuzz/coverage/defineFaultExperiments';
import {
  countElectionAttempts,
  violatesProperty,
  countStepDowns,
  getSelfDeclaredLeadersAtEnd,
  hadSplitBrain,
} from '../../../fuzz/coverage/finishedRunQueries';
import type { Command } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';

/** Five nodes with n5 as the initial leader. A short ping interval keeps the runs short. */
const createScenario = defineCluster({
  algorithm: 'bully',
  nodes: 5,
  params: { pingEveryMs: 200 },
  initial: { leader: 'n5' },
});

function createOriginalScenario(
  seed: string,
  untilMs: number,
  commands: readonly Command[],
): Scenario {
  const params = { variant: 'garcia-molina', pingEveryMs: 200 };
  return { ...createScenario(seed, untilMs, commands), params };
}

/** Crashes the node with the highest ID to trigger an election. */
const CRASH_HIGHEST: Command = { atMs: [300, 400], do: 'crash', node: 'n5' };

/** Speeds up the nodes that wait for an OK by `ppm` parts per million. */
function createFastClocks(ppm: number): NonNullable<Scenario['clocks']> {
  return { n1: { ppm }, n2: { ppm }, n3: { ppm } };
}

const textbook = defineFaultExperiments('bully', ['B4'], {
  partition: {
    what: 'Each side of the partition elects its own coordinator (B5).',
    fault: 'the network is partitioned',
    mustHold: ['B4', 'B5'],
    scenario: (seed, isFaulty) =>
      createScenario(
        seed,
        1500,
        isFaulty ? [{ atMs: [300, 500], do: 'partition', groups: [['n5', 'any'], ['rest']] }] : [],
      ),
    showsEffect: (run) => getSelfDeclaredLeadersAtEnd(run).length > 1,
  },
  'delay-over-wait': {
    what: 'Two coordinators coexist for longer than one message delay (B3).',
    fault: 'replies take longer than the timeout',
    mayViolate: ['B3'],
    scenario: (seed, isFaulty) => ({
      ...createScenario(seed, 2000, [CRASH_HIGHEST]),
      network: { delayMs: isFaulty ? [40, 90] : [5, 15] },
    }),
    showsEffect: (run) => violatesProperty(run, 'B3'),
  },
  'short-wait': {
    what: 'Two nodes declare themselves coordinator because the OK arrives after the timeout.',
    fault: 'the OK timeout is 20 ms and messages take 12 to 15 ms (control: a 50 ms timeout)',
    scenario: (seed, isFaulty) => ({
      ...createScenario(seed, 1500, [CRASH_HIGHEST]),
      network: { delayMs: [12, 15] },
      params: { pingEveryMs: 200, okWaitMs: isFaulty ? 20 : 50 },
    }),
    showsEffect: (run) => hadSplitBrain(run),
  },
  pause: {
    what: 'The paused coordinator is replaced without knowing it, so two coordinators coexist for longer than one message delay (B3).',
    fault: 'the coordinator pauses for 0.6 s',
    mayViolate: ['B3'],
    scenario: (seed, isFaulty) =>
      createScenario(
        seed,
        1500,
        isFaulty ? [{ atMs: [300, 500], do: 'pause', node: 'n5', forMs: 600 }] : [],
      ),
    showsEffect: (run) => violatesProperty(run, 'B3'),
  },
  'announcement-lost': {
    what: 'A new coordinator is elected, but one node never finds out.',
    fault: 'COORDINATOR messages to n1 are dropped',
    scenario: (seed, isFaulty) =>
      createScenario(seed, 1500, [
        ...(isFaulty
          ? [{ atMs: 100, do: 'block', types: ['COORDINATOR'], to: 'n1' } as const]
          : []),
        CRASH_HIGHEST,
      ]),
    showsEffect: ({ facts, kernel: { view } }) => {
      const isDeclared = facts.some(
        (fact) => fact.fact === 'belief' && fact.node === 'n4' && fact.leader === 'n4',
      );
      return isDeclared && view.node('n1').belief.leader !== 'n4';
    },
  },
  'one-way-cut': {
    what: 'A node that cannot hear from the coordinator keeps starting new elections.',
    fault: 'the network link from n5 to n1 is down, and all other links are up',
    scenario: (seed, isFaulty) =>
      createScenario(
        seed,
        3000,
        isFaulty ? [{ atMs: [200, 400], do: 'cut', from: 'n5', to: 'n1', oneWay: true }] : [],
      ),
    showsEffect: (run) =>
      countElectionAttempts(run, 1_000_000) > 5 && countElectionAttempts(run, 2_500_000) > 0,
  },
  'highest-loops': {
    what: 'A healthy coordinator is replaced every time the highest node restarts.',
    fault: 'n5 restarts twice (control: it stays down)',
    scenario: (seed, isFaulty) =>
      createScenario(seed, 2500, [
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
  },
  'clocks-apart': {
    what: 'Two nodes declare themselves coordinator because a fast clock makes the timeout expire early.',
    fault: 'some clocks run 50% fast (control: 0.1% fast)',
    scenario: (seed, isFaulty) => ({
      ...createScenario(seed, 1500, [CRASH_HIGHEST]),
      network: { delayMs: [12, 22] },
      clocks: createFastClocks(isFaulty ? 500_000 : 1_000),
    }),
    showsEffect: (run) => hadSplitBrain(run),
  },
  loss: {
    what: 'A lost reply is mistaken for a crash, which results in two coordinators.',
    fault: '10% of messages are lost',
    scenario: (seed, isFaulty) => ({
      ...createScenario(seed, 3000, []),
      params: { pingEveryMs: 60 },
      network: { delayMs: [5, 15], loss: isFaulty ? 0.1 : 0 },
    }),
    showsEffect: (run) => hadSplitBrain(run),
  },
});

/** This variant halts all other nodes first, so there are never two coordinators (B7) while its assumptions hold. */
const original = defineFaultExperiments('bully', ['B9'], {
  'original-partition': {
    what: 'Each side of the partition elects its own coordinator (B5).',
    fault: 'the network is partitioned',
    mustHold: ['B5', 'B9'],
    scenario: (seed, isFaulty) =>
      createOriginalScenario(
        seed,
        2500,
        isFaulty ? [{ atMs: [300, 500], do: 'partition', groups: [['n5', 'any'], ['rest']] }] : [],
      ),
    showsEffect: (run) => getSelfDeclaredLeadersAtEnd(run).length > 1,
  },
  'original-delay-over-wait': {
    what: 'A live node is assumed to be down, so two nodes disagree about the coordinator (B7).',
    fault: 'replies take longer than the call timeout',
    mayViolate: ['B7'],
    scenario: (seed, isFaulty) => ({
      ...createOriginalScenario(seed, 3000, [CRASH_HIGHEST]),
      network: { delayMs: isFaulty ? [15, 60] : [5, 15] },
    }),
    showsEffect: (run) => violatesProperty(run, 'B7'),
  },
  'original-pause': {
    what: 'The paused coordinator cannot be halted, which results in two coordinators.',
    fault: 'the coordinator pauses for one second',
    scenario: (seed, isFaulty) =>
      createOriginalScenario(
        seed,
        2500,
        isFaulty ? [{ atMs: [300, 500], do: 'pause', node: 'n5', forMs: 1000 }] : [],
      ),
    showsEffect: (run) => hadSplitBrain(run),
  },
  'original-loss': {
    what: 'A lost Halt leaves a node following its old coordinator after a new one has taken over (B7).',
    fault: 'n5 crashes and 10% of messages are lost (control: the crash alone)',
    mayViolate: ['B7'],
    scenario: (seed, isFaulty) => ({
      ...createOriginalScenario(seed, 3000, [CRASH_HIGHEST]),
      network: { delayMs: [5, 15], loss: isFaulty ? 0.1 : 0 },
    }),
    showsEffect: (run) => violatesProperty(run, 'B7'),
  },
  'original-clocks-apart': {
    what: 'A fast clock makes a call time out before the reply arrives, which results in two coordinators (B7).',
    fault: 'some clocks run 50% fast (control: 0.1% fast)',
    mayViolate: ['B7'],
    scenario: (seed, isFaulty) => {
      const ppm = isFaulty ? 500_000 : 1_000;
      return {
        ...createOriginalScenario(seed, 2500, [CRASH_HIGHEST]),
        network: { delayMs: [14, 22] },
        clocks: { n2: { ppm }, n3: { ppm } },
      };
    },
    showsEffect: (run) => violatesProperty(run, 'B7'),
  },
  'original-one-way-cut': {
    what: 'A node that cannot hear from the coordinator keeps starting new elections.',
    fault: 'the network link from n5 to n1 is down, and all other links are up',
    scenario: (seed, isFaulty) =>
      createOriginalScenario(
        seed,
        4000,
        isFaulty ? [{ atMs: [200, 400], do: 'cut', from: 'n5', to: 'n1', oneWay: true }] : [],
      ),
    showsEffect: (run) =>
      countElectionAttempts(run, 1_000_000) > 5 && countElectionAttempts(run, 3_000_000) > 0,
  },
  'original-highest-loops': {
    what: 'A healthy coordinator is halted every time the highest node restarts.',
    fault: 'n5 restarts twice (control: it stays down)',
    scenario: (seed, isFaulty) =>
      createOriginalScenario(seed, 4000, [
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
  },
});

export const faultExperiments = [...textbook, ...original];
