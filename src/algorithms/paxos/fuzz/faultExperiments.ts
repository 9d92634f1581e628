/**
 * Fault experiments for Paxos: dueling proposers decide nothing, the chosen leader may be down, and
 * only disk loss can break agreement. Also includes the PaxosLease experiments.
 */
import type { Command } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';
import {
  countElectionAttempts,
  violatesProperty,
  countStepDowns,
  isLeaderlessAtEndOfRun,
  hadSplitBrain,
} from '../../../fuzz/coverage/finishedRunQueries';
import { defineFaultExperiments } from '../../../fuzz/coverage/defineFaultExperiments';
import { leaseFaultExperiments } from './leaseFaultExperiments';

/** Properties that only a wiped disk can violate. */
const SAFETY_PROPERTIES = ['P1', 'P2', 'P3', 'P4', 'P5', 'P6'];

type Params = NonNullable<Scenario['params']>;

function createScenario(seed: string, nodes: number, untilMs: number, params: Params): Scenario {
  return {
    v: 2,
    algorithm: 'paxos',
    nodes,
    seed,
    untilMs,
    params,
    network: { delayMs: [9.5, 10.5] },
  };
}

/** Commands that let n1 and n2 choose n1 as the leader while n3 is partitioned from them. */
const CHOSEN_WITHOUT_N3: readonly Command[] = [
  { atMs: 0, do: 'partition', groups: [['n1', 'n2'], ['n3']] },
  { atMs: [100, 200], do: 'crash', node: ['n1', 'n2'] },
];

const ISOLATE_N1_AND_N2: Command = {
  atMs: [200, 300],
  do: 'partition',
  groups: [['n1', 'n2'], ['rest']],
};

const consensusExperiments = defineFaultExperiments('paxos', SAFETY_PROPERTIES, {
  duel: {
    what: 'Two proposers duel forever. Hundreds of ballots produce no decision, but safety holds.',
    fault:
      'both proposers retry after three message delays, offset by half that time (control: 4.2 delays)',
    scenario: (seed, isFaulty) =>
      createScenario(seed, 3, 5000, {
        proposers: ['n1', 'n2'],
        proposeAtMs: [0, 15],
        retryMs: isFaulty ? 30 : 42,
      }),
    showsEffect: (run) => isLeaderlessAtEndOfRun(run) && countElectionAttempts(run) > 200,
  },
  'chosen-is-dead': {
    what: 'The chosen node is down, and any node that proposes later learns that it is still the chosen leader.',
    fault: 'the chosen node crashes',
    scenario: (seed, isFaulty) => ({
      ...createScenario(seed, 5, 3000, { retryMs: [150, 300] }),
      commands: isFaulty
        ? [
            { atMs: [400, 600], do: 'crash', node: 'leader' },
            { atMs: 700, do: 'crash', node: 'follower' },
            { atMs: 800, do: 'restart', node: 'crashed' },
          ]
        : [],
    }),
    showsEffect: ({ kernel: { view } }) => {
      const live = view.candidates.filter((id) => view.node(id).up);
      const chosen = view.node(live[0] ?? '').belief.leader;
      return (
        chosen !== null &&
        !view.node(chosen).up &&
        live.every((id) => view.node(id).belief.leader === chosen)
      );
    },
  },
  'no-majority': {
    what: 'No value is chosen, no matter how often the proposers retry.',
    fault: 'three of five nodes are down (control: two are down)',
    scenario: (seed, isFaulty) => ({
      ...createScenario(seed, 5, 4000, { proposers: ['n1', 'n2'], proposeAtMs: [50] }),
      commands: [
        { atMs: [10, 40], do: 'crash', node: isFaulty ? ['n3', 'n4', 'n5'] : ['n4', 'n5'] },
      ],
    }),
    showsEffect: isLeaderlessAtEndOfRun,
  },
  'disk-lost': {
    what: 'Two different nodes are chosen in succession because an acceptor forgot the value it accepted.',
    fault: 'an acceptor’s disk is wiped (control: the disk is intact)',
    mustHold: ['P2'],
    mayViolate: ['P1'],
    scenario: (seed, isFaulty) => ({
      ...createScenario(seed, 3, 2000, { proposers: ['n1', 'n3'], proposeAtMs: [0, 400] }),
      commands: [
        ...CHOSEN_WITHOUT_N3,
        ...(isFaulty ? [{ atMs: 250, do: 'wipe', node: 'n2' } as const] : []),
        { atMs: 300, do: 'heal' },
        { atMs: 300, do: 'restart', node: 'n2' },
      ],
    }),
    showsEffect: (run) => violatesProperty(run, 'P1'),
  },
  'two-believe': {
    what: 'Two nodes believe they are the leader, but only one of them can get values chosen.',
    fault: 'the leader and one follower are partitioned from the rest',
    scenario: (seed, isFaulty) => ({
      ...createScenario(seed, 5, 2000, { variant: 'multi' }),
      initial: { leader: 'n1' },
      commands: [
        ...(isFaulty ? [ISOLATE_N1_AND_N2] : []),
        { atMs: 900, do: 'request', node: 'n1', op: { put: ['x', 'old'] } },
        { atMs: 1000, do: 'request', node: 'leader', op: { put: ['x', 'new'] } },
      ],
    }),
    showsEffect: hadSplitBrain,
  },
  impatient: {
    what: 'One leader after another is replaced, even though none of them has failed.',
    fault: 'the followers time out before the next heartbeat arrives',
    scenario: (seed, isFaulty) =>
      createScenario(seed, 5, 3000, {
        variant: 'multi',
        retryMs: isFaulty ? [40, 55] : [150, 300],
      }),
    showsEffect: (run) => countStepDowns(run, 500_000) > 3,
  },
});

export const faultExperiments = [...consensusExperiments, ...leaseFaultExperiments];

/**
 * Creates a scenario in which a competing Prepare overtakes an Accept, and the acceptor ignores the
 * Accept without sending a Nack.
 */
export function createLateAcceptScenario(seed: string): Scenario {
  return createScenario(seed, 3, 400, {
    proposers: ['n1', 'n2'],
    proposeAtMs: [0, 15],
    retryMs: [150, 300],
    nack: false,
  });
}

/** A proposer crashes between the two phases and restarts. */
export function createCrashBetweenPhasesScenario(seed: string): Scenario {
  return {
    ...createScenario(seed, 3, 400, { proposers: ['n1'] }),
    commands: [
      { atMs: [25, 35], do: 'crash', node: 'n1' },
      { atMs: 100, do: 'restart', node: 'n1' },
    ],
  };
}

/**
 * A leader is partitioned. After the partition heals, the acceptors ignore it without sending a
 * Nack.
 */
export function createIgnoredStaleLeaderScenario(seed: string): Scenario {
  return {
    ...createScenario(seed, 5, 1200, { variant: 'multi', nack: false }),
    initial: { leader: 'n1' },
    commands: [
      { atMs: 190, do: 'partition', groups: [['n1', 'n2'], ['rest']] },
      { atMs: 195, do: 'request', node: 'n1', op: { put: ['x', 'lost'] } },
      { atMs: 995, do: 'heal' },
    ],
  };
}
