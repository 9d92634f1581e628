/**
 * Fault experiments for Chubby: a master lease that outlasts the replicas' promises, writes that
 * arrive after the lock is lost, and long outages. Disk wipes are omitted, because a restarted
 * replica waits one lease period before voting, which hides their effect.
 */
import type { Scenario } from '../../../scenario/types';
import {
  violatesProperty,
  isLeaderlessAtEndOfRun,
} from '../../../fuzz/coverage/finishedRunQueries';
import {
  defineCluster,
  defineFaultExperiments,
} from '../../../fuzz/coverage/defineFaultExperiments';

/** Properties that must hold under every fault. */
const SAFETY_PROPERTIES = ['M1', 'C2', 'C3', 'C4', 'C5', 'C8'];

/** Session timeouts at one tenth of the values in the Chubby paper. */
const FAST_PARAMS = {
  leaseMs: 600,
  renewEveryMs: 200,
  backoffMs: [50, 250],
  sessionLeaseMs: 1200,
  graceMs: 4500,
  lockDelayMs: 2000,
} as const;

/** Builds a scenario with five replicas and two clients, in which n1 starts as the master. */
const createScenario = defineCluster({
  algorithm: 'chubby',
  nodes: 5,
  initial: { leader: 'n1' },
  params: FAST_PARAMS,
});

/** A client crashes before it has opened a session, then restarts. */
export function createEarlyClientCrashScenario(seed: string): Scenario {
  return createScenario(seed, 1000, [
    { atMs: 5, do: 'crash', node: 'c1' },
    { atMs: 300, do: 'restart', node: 'c1' },
  ]);
}

export const faultExperiments = defineFaultExperiments('chubby', SAFETY_PROPERTIES, {
  drift: {
    what: 'There are two masters, each with a lease that is valid by its own clock.',
    fault: 'a partitioned master’s clock runs slower than the drift margin allows',
    mayViolate: ['C1'],
    scenario: (seed, isFaulty) =>
      createScenario(seed, 4000, [
        { atMs: 1000, do: 'clock', node: 'n1', ppm: isFaulty ? -400_000 : -20_000 },
        { atMs: [1000, 1200], do: 'partition', groups: [['n1'], ['rest']] },
      ]),
    showsEffect: (run) => violatesProperty(run, 'C1'),
  },
  'no-lock-delay': {
    what: 'A write from the old primary arrives after another client has acquired the lock. Only its sequencer shows that it is stale.',
    fault:
      'the lock-delay is 0 and messages are slow (control: the lock-delay exceeds the message delay)',
    mayViolate: ['C7'],
    scenario: (seed, isFaulty) => {
      const link = { from: 'c1', to: 'n1', oneWay: true, delayMs: 2500 };
      const params = { lockDelayMs: isFaulty ? 0 : 4000 };
      return createScenario(seed, 8000, [{ atMs: [1000, 1800], do: 'set', link }], params);
    },
    showsEffect: (run) => violatesProperty(run, 'C7'),
  },
  'no-majority': {
    what: 'There is no master, and no replica believes it is the master, because a minority cannot grant a lease.',
    fault: 'three of five replicas are down (control: two are down)',
    scenario: (seed, isFaulty) =>
      createScenario(seed, 5000, [
        { atMs: [1000, 1500], do: 'crash', node: isFaulty ? ['n1', 'n2', 'n3'] : ['n1', 'n2'] },
      ]),
    showsEffect: isLeaderlessAtEndOfRun,
  },
  'grace-over': {
    what: 'Sessions expire because no master responds within the grace period.',
    fault:
      'the entire cell is down for longer than the session lease plus the grace period (control: a shorter outage)',
    scenario: (seed, isFaulty) => {
      const node = ['n1', 'n2', 'n3', 'n4', 'n5'];
      return createScenario(seed, 10_000, [
        { atMs: [1000, 1500], do: 'crash', node },
        { atMs: isFaulty ? 7500 : 4000, do: 'restart', node },
      ]);
    },
    showsEffect: ({ facts }) =>
      facts.some((fact) => fact.fact === 'role' && fact.role === 'expired'),
  },
});
