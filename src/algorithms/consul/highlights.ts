/**
 * Defines, for each Consul scenario, the event that the scenario demonstrates and the caption shown
 * for that event.
 */
import type { PresetHighlights } from '../../scenario/types';

export const highlights: PresetHighlights = {
  typical: {
    when: 'seated',
    node: 'n3',
    afterMs: 3000,
    say: 'n3 becomes the leader only after the old session has expired and the lock-delay has passed.',
  },
  best: {
    when: 'seated',
    node: 'n3',
    afterMs: 3000,
    say: 'n1 released the lock, so n3 becomes the leader without a lock-delay.',
  },
  worst: {
    when: 'applies',
    rule: 'SV2',
    node: 's2',
    afterMs: 4500,
    say: 's2 is now the Raft leader and restarts every session timer from the beginning.',
  },
  'lock-delay': {
    when: 'applies',
    rule: 'LD1',
    node: 's1',
    say: 'The lock is free, but the lock-delay is still in effect, so s1 rejects the request.',
  },
  'cut-off': {
    when: 'rivals',
    node: 'n3',
    say: 'n1 is partitioned and does not know it has lost the lock. n1 and n3 both believe they are the leader.',
  },
  pause: {
    when: 'rivals',
    node: 'n3',
    say: 'n1 is paused and does not know it has lost the lock. n1 and n3 both believe they are the leader.',
  },
  drift: {
    when: 'rivals',
    node: 'n2',
    say: 'n1’s slow clock shows that its session is still valid. n1 and n2 both believe they are the leader.',
  },
  'store-leader': {
    when: 'applies',
    rule: 'LK3',
    node: 'n3',
    afterMs: 3000,
    say: 'The lock survived the Raft election, so n3 is the leader again, with the same LockIndex.',
  },
  'stale-store': {
    when: 'applies',
    rule: 'raft:AE5',
    node: 's3',
    say: 's3 was never able to commit the release and now removes it from its log.',
  },
  'all-restart': {
    when: 'applies',
    rule: 'LK3',
    node: 'n1',
    afterMs: 3000,
    say: 'The lock has been restored from the Raft log, so n1 is the leader again.',
  },
  'pre-vote': {
    when: 'applies',
    rule: 'raft:PV3',
    say: 'The other servers reject s1’s PreVote because its log is out of date. n1 is still the leader.',
  },
  delete: {
    when: 'applies',
    rule: 'LK1',
    node: 'n2',
    afterMs: 3000,
    say: 'n2 is the leader with LockIndex 1, just as n1 was. The LockIndex alone is not a safe fencing token.',
  },
};
