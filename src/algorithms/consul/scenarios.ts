/** Built-in Consul scenarios: a typical failover, the best and worst cases, and failure modes. */
import type { LibraryListing } from '../../scenario/types';
import { defineScenarios } from '../../sdk/defineScenarios';

export const listing: LibraryListing = { names: ['HashiCorp'] };

const base = {
  name: null,
  algorithm: 'consul',
  nodes: 3,
  seed: '7',
  network: { delayMs: [5, 15] },
  // Session timing is one fifteenth of the defaults, so that expiry is quick enough to watch.
  params: {
    ttlMs: 1000,
    lockDelayMs: 1000,
    retryMs: 333,
    electionTimeoutMs: [150, 300],
    heartbeatMs: 30,
  },
};

export const scenarios = defineScenarios(base, {
  typical: {
    title: 'Leader crash',
    description:
      'Consul keeps the crashed leader’s session for twice its TTL, then frees the lock. Another candidate can acquire the lock only after the lock-delay has also passed.',
    highlight: {
      when: 'seated',
      node: 'n3',
      afterMs: 3000,
      say: 'n3 becomes the leader only after the old session has expired and the lock-delay has passed.',
    },
    scenario: { commands: [{ atMs: 3000, do: 'crash', node: 'leader' }] },
  },
  best: {
    title: 'Voluntary release',
    description:
      'There is no lock-delay when the leader releases the lock itself. The other candidates’ blocking queries return, and one of them acquires the lock immediately.',
    highlight: {
      when: 'seated',
      node: 'n3',
      afterMs: 3000,
      say: 'n1 released the lock, so n3 becomes the leader without a lock-delay.',
    },
    scenario: { commands: [{ atMs: 3000, do: 'act', node: 'leader', action: 'release' }] },
  },
  worst: {
    title: 'Raft failover delays session expiry',
    description:
      'The elected candidate crashes, and before its session expires, the Raft leader also crashes. Session timers exist only in the Raft leader’s memory, so its successor restarts them all from the beginning.',
    highlight: {
      when: 'applies',
      rule: 'SV2',
      node: 's2',
      afterMs: 4500,
      say: 's2 is now the Raft leader and restarts every session timer from the beginning.',
    },
    scenario: {
      params: { replicas: 3 },
      commands: [
        { atMs: 3000, do: 'crash', node: 'leader' },
        { atMs: 4500, do: 'crash', node: 'store-leader' },
        { atMs: 5500, do: 'restart', node: ['s1', 's2', 's3'] },
      ],
    },
  },
  'lock-delay': {
    title: 'Lock-delay after a destroyed session',
    description:
      'Destroying the leader’s session frees the lock immediately, and the other candidates are notified. Their requests are denied during the lock-delay, so they have to retry.',
    highlight: {
      when: 'applies',
      rule: 'LD1',
      node: 's1',
      say: 'The lock is free, but the lock-delay is still in effect, so s1 rejects the request.',
    },
    scenario: { commands: [{ atMs: 3000, do: 'act', node: 'leader', action: 'destroy' }] },
  },
  'cut-off': {
    title: 'Split brain after a partition',
    description:
      'The partitioned leader cannot renew its session, and Consul’s client library does not report the failure. Another candidate acquires the lock, and the split brain lasts until the old leader’s TCP connection times out. Turn on “careful” to make the old leader step down much earlier, after one TTL.',
    highlight: {
      when: 'rivals',
      node: 'n3',
      say: 'n1 is partitioned and does not know it has lost the lock. n1 and n3 are both active leaders.',
    },
    scenario: { commands: [{ atMs: 3000, do: 'partition', groups: [['leader'], ['rest']] }] },
  },
  pause: {
    title: 'Session expiry during a pause',
    description:
      'The leader is paused until its session has expired and the lock-delay has passed. Another candidate takes over while the paused node still believes it is the leader. “careful” is on, but it cannot help while the process is paused.',
    highlight: {
      when: 'rivals',
      node: 'n3',
      say: 'n1 is paused and does not know it has lost the lock. n1 and n3 both believe they are the leader.',
    },
    scenario: {
      params: { careful: true },
      commands: [{ atMs: 3000, do: 'pause', node: 'leader', forMs: 4500, resumeFirst: 'messages' }],
    },
  },
  drift: {
    title: 'Slow clock',
    description:
      'The partitioned leader’s clock runs at half speed, and the server’s runs fast. With “careful” on, the leader steps down after one TTL, but by then more than two TTLs have passed on the server. There is no lock-delay to cover the difference, so split brain occurs.',
    highlight: {
      when: 'rivals',
      node: 'n2',
      say: 'n1’s slow clock shows that its session is still valid. n1 and n2 both believe they are the leader.',
    },
    scenario: {
      params: { lockDelayMs: 0, careful: true },
      commands: [
        { atMs: 2000, do: 'clock', node: 'leader', ppm: -500_000 },
        { atMs: 2000, do: 'clock', node: 's1', ppm: 500_000 },
        { atMs: 3000, do: 'partition', groups: [['leader'], ['rest']] },
        { atMs: 4400, do: 'heal' },
      ],
    },
  },
  'store-leader': {
    title: 'Raft leader crash',
    description:
      'The crash breaks the elected candidate’s blocking query, so the candidate steps down. Its session survives the Raft election, so it finds that it still holds the lock and resumes as leader with the same LockIndex.',
    highlight: {
      when: 'applies',
      rule: 'LK3',
      node: 'n3',
      afterMs: 3000,
      say: 'The lock survived the Raft election, so n3 is the leader again, with the same LockIndex.',
    },
    scenario: {
      params: { replicas: 3 },
      commands: [
        { atMs: 3000, do: 'crash', node: 'store-leader' },
        { atMs: 6000, do: 'restart', node: ['s1', 's2', 's3'] },
      ],
    },
  },
  'stale-store': {
    title: 'Release sent to a stale Raft leader',
    description:
      'The partitioned Raft leader appends the lock release to its log but can never commit it. The other servers elect a new Raft leader, which overwrites the entry after the partition heals.',
    highlight: {
      when: 'applies',
      rule: 'raft:AE5',
      node: 's3',
      say: 's3 was never able to commit the release and now removes it from its log.',
    },
    scenario: {
      params: { replicas: 3 },
      commands: [
        { atMs: 3000, do: 'partition', groups: [['store-leader', 'leader'], ['rest']] },
        { atMs: 3010, do: 'act', node: 'leader', action: 'release' },
        { atMs: 5500, do: 'heal' },
      ],
    },
  },
  'all-restart': {
    title: 'Full cluster restart',
    description:
      'The sessions and the lock are restored from the Raft log, and the session timers are reset. The leader steps down, then resumes once it confirms that it still holds the lock. The network loses 20% of messages, so many requests are retried.',
    highlight: {
      when: 'applies',
      rule: 'LK3',
      node: 'n1',
      afterMs: 3000,
      say: 'The lock has been restored from the Raft log, so n1 is the leader again.',
    },
    scenario: {
      params: { replicas: 3, ttlMs: 3000 },
      network: { delayMs: [5, 15], loss: 0.2 },
      commands: [
        { atMs: 3000, do: 'crash', node: ['s1', 's2', 's3'] },
        { atMs: 3500, do: 'restart', node: ['s1', 's2', 's3'] },
      ],
    },
  },
  'pre-vote': {
    title: 'PreVote after a partition',
    description:
      'One server is partitioned while the lock changes hands. When it rejoins, its PreVote is rejected because its log is out of date, so it does not start a new term or disrupt the cluster.',
    highlight: {
      when: 'applies',
      rule: 'raft:PV3',
      say: 'The other servers reject s1’s PreVote because its log is out of date. n1 is still the leader.',
    },
    scenario: {
      params: { replicas: 3, checkQuorum: false, heartbeatMs: 100 },
      commands: [
        { atMs: 3000, do: 'partition', groups: [['s1'], ['rest']] },
        { atMs: 4000, do: 'act', node: 'leader', action: 'release' },
        { atMs: 5000, do: 'heal' },
        { atMs: 5000, do: 'timeout', node: 's1' },
      ],
    },
  },
  delete: {
    title: 'Key deleted with its session',
    description:
      'With the “delete” behavior, the LockIndex restarts at 1, so it cannot serve as a fencing token on its own. The lock-delay still applies.',
    highlight: {
      when: 'applies',
      rule: 'LK1',
      node: 'n2',
      afterMs: 3000,
      say: 'n2 is the leader with LockIndex 1, just as n1 was. The LockIndex alone is not a safe fencing token.',
    },
    scenario: {
      params: { behavior: 'delete', lockDelayMs: 500 },
      commands: [
        { atMs: 3000, do: 'act', node: 'leader', action: 'destroy' },
        { atMs: 6000, do: 'act', node: 'leader', action: 'destroy' },
      ],
    },
  },
});
