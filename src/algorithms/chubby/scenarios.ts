/** The library scenarios: typical failover, best and worst cases, and lease and session failures. */
import type { Json } from '../../engine/protocol';
import type { LibraryListing } from '../../scenario/types';
import { defineScenarios } from '../../sdk/defineScenarios';
import { votingScenarios } from './scenarios/voting';

export const listing: LibraryListing = {
  names: ['Burrows', 'Google'],
  essentials: ['typical', 'voting-master-crash'],
};

const base = {
  name: null,
  algorithm: 'chubby',
  nodes: 5,
  seed: '7',
  network: { delayMs: [5, 15] },
  initial: { leader: 'n1' },
  // Session timings at one tenth of the paper's values, so that expiry is quick enough to watch.
  params: {
    leaseMs: 600,
    renewEveryMs: 200,
    backoffMs: [50, 250],
    sessionLeaseMs: 1200,
    graceMs: 4500,
    lockDelayMs: 2000,
  },
};

/** Crashes all replicas until `untilMs`. A new master is elected about 0.75 s after they restart. */
function createOutage(untilMs: number): Json {
  const node = ['n1', 'n2', 'n3', 'n4', 'n5'];
  return [
    { atMs: 2000, do: 'crash', node },
    { atMs: untilMs, do: 'restart', node },
  ];
}

const lockServiceScenarios = defineScenarios(base, {
  typical: {
    title: 'Master crash',
    description:
      'The replicas wait for the master lease to expire and elect a new master. Sessions continue in a new epoch, and clients only have to locate the new master.',
    highlight: {
      when: 'applies',
      rule: 'TK3',
      node: 'n2',
      say: 'n2 is the master, and all sessions continue in the new epoch.',
    },
    scenario: { commands: [{ atMs: 2000, do: 'crash', node: 'leader' }] },
  },
  best: {
    title: 'Lock release by the primary',
    description:
      'The primary releases the lock normally. The lock is available immediately, and the next client acquires it within a few messages.',
    highlight: {
      when: 'applies',
      rule: 'CL2',
      node: 'c2',
      say: 'c1 released the lock, so c2 acquires it within a few messages.',
    },
    scenario: { commands: [{ atMs: 2000, do: 'act', node: 'c1', action: 'release' }] },
  },
  worst: {
    title: 'Primary crash while holding the lock',
    description:
      'Another client can become the primary only after the crashed client’s session expires and the lock-delay ends.',
    highlight: {
      when: 'applies',
      rule: 'CL2',
      node: 'c2',
      say: 'c2 acquires the lock only after c1’s session has expired and the lock-delay has ended.',
    },
    scenario: { commands: [{ atMs: 2000, do: 'crash', node: 'c1' }] },
  },
  'split-vote': {
    title: 'Split vote among the replicas',
    description:
      'Two replicas request votes at the same time and split the vote. No master can be elected until the promises expire.',
    highlight: {
      when: 'applies',
      rule: 'VO2',
      node: 'n1',
      say: 'The vote is split. Until the promises expire, there is no master.',
    },
    scenario: {
      nodes: 4,
      initial: {},
      network: { delayMs: 10, links: { 'n2>n4': { delayMs: 5 } } },
      commands: [{ atMs: 30, do: 'timeout', node: ['n1', 'n2'] }],
    },
  },
  'cut-off': {
    title: 'Partitioned primary',
    description:
      'The primary’s session enters jeopardy when its local lease expires, long before another client can acquire the lock. There are never two active primaries.',
    highlight: {
      when: 'applies',
      rule: 'CL2',
      node: 'c2',
      say: 'c1 stopped acting as the primary when its local lease expired, long before c2 acquired the lock. There were never two active primaries.',
    },
    scenario: {
      commands: [
        { atMs: 2000, do: 'partition', groups: [['c1'], ['rest']] },
        { atMs: 6000, do: 'heal' },
      ],
    },
  },
  'jeopardy-safe': {
    title: 'Outage within the grace period',
    description:
      'With no master, the clients’ local leases expire and their sessions are in jeopardy. A new master is elected within the grace period, and the sessions are safe again. There is no working primary for 4.5 s.',
    highlight: {
      when: 'applies',
      rule: 'CS7',
      say: 'n2 is the master. It was elected within the grace period, so the sessions are safe again.',
    },
    scenario: { disk: { writeMs: 20 }, commands: createOutage(5650) },
  },
  'jeopardy-expired': {
    title: 'Outage longer than the grace period',
    description:
      'The cell has no master for longer than the grace period, so the clients lose their sessions and the lock. There is no working primary for 9 s.',
    highlight: {
      when: 'applies',
      rule: 'CS8',
      say: 'No master responded within the grace period, so the clients lose their sessions and the lock.',
    },
    scenario: { commands: createOutage(7050) },
  },
  drift: {
    title: 'Slow clock on the master',
    description:
      'The old master’s clock runs slower than the drift margin allows, so it still trusts its lease after the other replicas have elected a new master.',
    highlight: {
      when: 'rivals',
      node: 'n2',
      say: 'According to n1’s slow clock, its lease is still valid. n1 and n2 both believe they are the master.',
    },
    scenario: {
      commands: [
        { atMs: 2000, do: 'clock', node: 'n1', ppm: -400_000 },
        { atMs: 2000, do: 'partition', groups: [['n1', 'c1'], ['rest']] },
        { atMs: 2650, do: 'act', node: 'c1', action: 'release' },
        { atMs: 5000, do: 'heal' },
      ],
    },
  },
  'late-write': {
    title: 'Delayed write without a lock-delay',
    description:
      'A write from the old primary is still in flight when another client acquires the lock. Only its sequencer shows that the write is stale.',
    highlight: {
      when: 'applies',
      rule: 'SE4',
      node: 'n1',
      say: 'A delayed call from c1 arrives after its session has expired, so n1 rejects it.',
    },
    scenario: {
      params: { lockDelayMs: 0 },
      commands: [
        { atMs: 2000, do: 'set', link: { from: 'c1', to: 'n1', oneWay: true, delayMs: 2500 } },
      ],
    },
  },
  'stale-answer': {
    title: 'Delayed duplicate of a lock grant',
    description:
      'A duplicate LOCK reply arrives after the client has released the lock. The client believes it is the primary until the master rejects its sequencer.',
    highlight: {
      when: 'applies',
      rule: 'CL2',
      node: 'c1',
      afterMs: 1000,
      say: 'A duplicate LOCK reply makes c1 believe it is the primary, even though it released the lock.',
    },
    scenario: {
      network: { delayMs: 10 },
      commands: [
        // Duplicate the reply that grants c1 the lock, and deliver the copy three seconds late.
        { atMs: 95, do: 'duplicate', message: 'n1>c1#3', type: 'LOCK' },
        { atMs: 96, do: 'delay', message: 'n1>c1#3b', type: 'LOCK', byMs: 3000 },
        { atMs: 1000, do: 'act', node: 'c1', action: 'release' },
      ],
    },
  },
  'worn-out': {
    title: 'Successive replica partitions',
    description:
      'A partitioned replica keeps starting elections and rejoins with a higher ballot. It follows the master but rejects its writes. After the same thing happens to a second replica, the master has to start a new election.',
    highlight: {
      when: 'unseated',
      node: 'n1',
      afterMs: 5500,
      say: 'Both other replicas have promised a higher ballot, so n1 steps down and starts a new election.',
    },
    scenario: {
      nodes: 3,
      commands: [
        { atMs: 1000, do: 'partition', groups: [['n2'], ['rest']] },
        { atMs: 2500, do: 'heal' },
        { atMs: 4000, do: 'partition', groups: [['n3'], ['rest']] },
        { atMs: 5500, do: 'heal' },
      ],
    },
  },
});

export const scenarios = [...lockServiceScenarios, ...votingScenarios];
