/**
 * Fault experiments for PaxosLease. Faults only slow it down, unless restarted acceptors reply too
 * early or clocks run at different rates. A paused holder does not notice that its lease has
 * expired.
 */
import type { Command } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';
import { hadSplitBrain } from '../../../fuzz/coverage/finishedRunQueries';
import { defineFaultExperiments } from '../../../fuzz/coverage/defineFaultExperiments';

/** Properties that hold in every PaxosLease fault experiment. */
const SAFETY_PROPERTIES = ['PL3', 'PL4', 'PL5', 'PL6', 'PL7'];

type Params = NonNullable<Scenario['params']>;

/** Creates a three-node cluster in which n1 holds the lease. */
function createThreeNodeScenario(
  seed: string,
  params: Params,
  commands: readonly Command[],
  more: Partial<Scenario> = {},
): Scenario {
  return {
    v: 2,
    algorithm: 'paxos',
    nodes: 3,
    seed,
    commands,
    untilMs: 20_000,
    initial: { leader: 'n1' },
    ...more,
    params: { variant: 'lease', ...params },
  };
}

const ISOLATE_HOLDER: Command = { atMs: [1200, 1800], do: 'partition', groups: [['n1'], ['rest']] };
const PAUSE_HOLDER: Command = {
  atMs: [1200, 1800],
  do: 'pause',
  node: 'n1',
  forMs: 14_000,
  resumeFirst: 'messages',
};

/**
 * Creates a scenario in which a delayed reply outlasts an acceptor's restart. Acceptor n3 promises
 * n5's ballot, then restarts and forgets the promise while its reply is in flight. n4 promises n1's
 * lower ballot before hearing from n5, and n5 then acquires the lease. After its restart wait,
 * which is longer than the lease, n3 accepts n1's old proposal, and n1 counts that acceptance.
 */
function createLateReplyScenario(seed: string, restartWaitMs: number): Scenario {
  return {
    v: 2,
    algorithm: 'paxos',
    nodes: 5,
    seed,
    untilMs: 1500,
    network: {
      delayMs: [8, 10],
      links: {
        'n5>n4': { delayMs: 300 },
        'n5>n1': { delayMs: 600 },
        'n5>n2': { delayMs: 600 },
        'n3>n5': { delayMs: 840 },
      },
    },
    params: {
      variant: 'lease',
      leaseMs: 1000,
      retryMs: 900,
      restartWaitMs,
      proposers: ['n1', 'n5'],
      proposeAtMs: [250, 0],
    },
    commands: [
      { atMs: 15, do: 'crash', node: 'n3' },
      { atMs: 16, do: 'restart', node: 'n3' },
      { atMs: 265, do: 'set', link: { from: 'n1', to: 'n4', oneWay: true, delayMs: 100 } },
      { atMs: 265, do: 'set', link: { from: 'n1', to: 'n3', oneWay: true, delayMs: 860 } },
      {
        atMs: 700,
        do: 'set',
        link: { from: 'n5', to: ['n1', 'n4'], oneWay: true, delayMs: [8, 10] },
      },
    ],
  };
}

export const leaseFaultExperiments = defineFaultExperiments('paxos', SAFETY_PROPERTIES, {
  'lease-restart': {
    what: 'Two nodes hold the lease at the same time because the acceptors forgot that they granted it.',
    fault: 'restarted acceptors reply immediately (control: they wait for M)',
    scenario: (seed, isFaulty) =>
      createThreeNodeScenario(seed, { restartWaitMs: isFaulty ? null : 10_000 }, [
        ISOLATE_HOLDER,
        { atMs: [1900, 2500], do: 'crash', node: ['n2', 'n3'] },
        { atMs: [2600, 3000], do: 'restart', node: ['n2', 'n3'] },
      ]),
    showsEffect: hadSplitBrain,
  },
  'lease-drift': {
    what: 'Two nodes hold the lease at the same time because it expires on the acceptors before it expires on the holder.',
    fault: 'the holder’s clock runs 20% slow and the other clocks run 20% fast',
    scenario: (seed, isFaulty) =>
      createThreeNodeScenario(seed, {}, [ISOLATE_HOLDER], {
        clocks: isFaulty
          ? { n1: { ppm: -200_000 }, n2: { ppm: 200_000 }, n3: { ppm: 200_000 } }
          : {},
      }),
    showsEffect: hadSplitBrain,
  },
  'lease-pause': {
    what: 'A paused holder believes it is still the leader long after another node has legitimately acquired the lease.',
    fault: 'the holder pauses for twice the lease duration',
    mustHold: [...SAFETY_PROPERTIES, 'PL1'],
    scenario: (seed, isFaulty) => createThreeNodeScenario(seed, {}, isFaulty ? [PAUSE_HOLDER] : []),
    showsEffect: hadSplitBrain,
  },
  'lease-late-answer': {
    what: 'A delayed reply lets two nodes hold the lease at the same time, even though M is longer than the lease.',
    fault: 'M is only slightly longer than the lease (control: the lease plus the retry timeout)',
    scenario: (seed, isFaulty) => createLateReplyScenario(seed, isFaulty ? 1100 : 1900),
    showsEffect: hadSplitBrain,
  },
});

/**
 * Creates a scenario in which the leaseholder is asked twice to release its lease, the first time
 * while extending it.
 */
export function createReleaseDuringExtensionScenario(seed: string): Scenario {
  return {
    ...createThreeNodeScenario(seed, {}, [
      { atMs: 1025, do: 'act', node: 'n1', action: 'release', args: null },
      { atMs: 1040, do: 'act', node: 'n1', action: 'release', args: null },
    ]),
    network: { delayMs: 10 },
    untilMs: 1200,
  };
}

/** A proposer crashes while its proposal is in flight and then restarts. */
export function createCrashWhileProposingScenario(seed: string): Scenario {
  return {
    v: 2,
    algorithm: 'paxos',
    nodes: 3,
    seed,
    untilMs: 400,
    network: { delayMs: 10 },
    params: { variant: 'lease', proposers: ['n1'] },
    commands: [
      { atMs: [21, 39], do: 'crash', node: 'n1' },
      { atMs: 100, do: 'restart', node: 'n1' },
    ],
  };
}
