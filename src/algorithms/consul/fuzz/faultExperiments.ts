/**
 * Fault experiments for Consul: partitions, pauses and clock drift that outlast a session and its
 * lock-delay, and loss of the Raft quorum.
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

/** Properties that hold in every Consul fault experiment. */
const SAFETY_PROPERTIES = ['K1', 'K2', 'K3', 'K4', 'K5'];

/** Scaled-down timing with a session TTL of one second. */
const SHORT_TIMEOUTS = {
  ttlMs: 1000,
  lockDelayMs: 500,
  retryMs: 170,
  careful: true,
  electionTimeoutMs: [150, 300],
  heartbeatMs: 30,
} as const;

const createScenario = defineCluster({ algorithm: 'consul', nodes: 3, params: SHORT_TIMEOUTS });

/**
 * Builds a scenario in which the leader learns from a query reply that it has lost the lock. Its
 * renewals are blocked, so its session expires while its slow clock still shows the session as
 * valid.
 */
export function createLockLossNotificationScenario(seed: string): Scenario {
  return createScenario(seed, 5000, [
    { atMs: 1500, do: 'clock', node: 'leader', ppm: -500_000 },
    { atMs: 1500, do: 'clock', node: 's1', ppm: 500_000 },
    { atMs: [2000, 2500], do: 'block', types: ['SessionRenew'] },
  ]);
}

/** All servers start a Raft election at once. One crashes before any has won, then restarts. */
export function createCrashDuringElectionScenario(seed: string): Scenario {
  return createScenario(
    seed,
    2000,
    [
      { atMs: 100, do: 'timeout', node: ['s1', 's2', 's3'] },
      { atMs: 105, do: 'crash', node: 's1' },
      { atMs: 400, do: 'restart', node: 's1' },
    ],
    { replicas: 3 },
  );
}

export const faultExperiments = defineFaultExperiments('consul', SAFETY_PROPERTIES, {
  'cut-off': {
    what: 'Split brain occurs because the old leader is never told that its session renewal failed.',
    fault: 'the leader is partitioned with “careful” off (control: with “careful” on)',
    mayViolate: ['K7'],
    scenario: (seed, isFaulty) =>
      createScenario(
        seed,
        8000,
        [{ atMs: [2000, 2400], do: 'partition', groups: [['leader'], ['rest']] }],
        { careful: !isFaulty },
      ),
    showsEffect: (run) => violatesProperty(run, 'K7'),
  },
  pause: {
    what: 'Split brain occurs because the old leader’s session expires while it is paused.',
    fault: 'the leader is paused for more than four TTLs (control: for about a third of a TTL)',
    mayViolate: ['K7'],
    scenario: (seed, isFaulty) =>
      createScenario(seed, 8000, [
        { atMs: [2000, 2400], do: 'pause', node: 'leader', forMs: isFaulty ? 4500 : 300 },
      ]),
    showsEffect: (run) => violatesProperty(run, 'K7'),
  },
  drift: {
    what: 'Split brain occurs because the old leader’s slow clock shows that its session is still valid.',
    fault:
      'the partitioned leader’s clock is 50% slow and the server’s is 50% fast, with no lock-delay (control: 10% each)',
    mayViolate: ['K7'],
    scenario: (seed, isFaulty) =>
      createScenario(
        seed,
        6000,
        [
          { atMs: 1500, do: 'clock', node: 'leader', ppm: isFaulty ? -500_000 : -100_000 },
          { atMs: 1500, do: 'clock', node: 's1', ppm: isFaulty ? 500_000 : 100_000 },
          { atMs: [2500, 2900], do: 'partition', groups: [['leader'], ['rest']] },
        ],
        { lockDelayMs: 0 },
      ),
    showsEffect: (run) => violatesProperty(run, 'K7'),
  },
  'no-majority': {
    what: 'There is no leader, because sessions cannot be renewed without a Raft leader.',
    fault: 'two of three servers are down (control: one)',
    scenario: (seed, isFaulty) =>
      createScenario(
        seed,
        6000,
        [{ atMs: [2000, 2400], do: 'crash', node: isFaulty ? ['s1', 's2'] : ['s1'] }],
        { replicas: 3 },
      ),
    showsEffect: isLeaderlessAtEndOfRun,
  },
});
