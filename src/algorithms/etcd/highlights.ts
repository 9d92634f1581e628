/**
 * Defines, for each etcd scenario, the event that the scenario demonstrates and the caption shown
 * for that event.
 */
import type { PresetHighlights } from '../../scenario/types';

export const highlights: PresetHighlights = {
  typical: {
    when: 'seated',
    node: 'n2',
    afterMs: 5000,
    say: 'n1’s lease has expired, which triggers the next candidate’s watch. n2 is the leader.',
  },
  best: {
    when: 'seated',
    node: 'n2',
    afterMs: 5000,
    say: 'n1 resigned, so n2 becomes the leader without waiting for a lease to expire.',
  },
  worst: {
    when: 'applies',
    rule: 'SV2',
    afterMs: 9000,
    say: 'The new Raft leader resets every lease to its full TTL, so the candidates have to wait a second time.',
  },
  pause: {
    when: 'rivals',
    node: 'n2',
    say: 'n1 is paused and its lease has expired. n1 and n2 both believe they are the leader.',
  },
  'mid-queue': {
    when: 'applies',
    rule: 'EL4',
    node: 'n3',
    afterMs: 5000,
    say: 'Only n3 is notified, and it finds another key ahead of its own. n1 is still the leader.',
  },
  'cut-off': {
    when: 'rivals',
    node: 'n2',
    say: 'n1 checks its lease only once a second, so n2 takes over before n1 has stepped down.',
  },
  'store-cut': {
    when: 'unseated',
    node: 'n1',
    say: 'The etcd cluster has no majority and cannot renew leases, so n1 steps down.',
  },
  proclaim: {
    when: 'applies',
    rule: 'PR2',
    node: 'n1',
    say: 'n1’s key has a new value but the same create revision, so n1 is still the leader.',
  },
  'stale-store': {
    when: 'applies',
    rule: 'SV5',
    node: 's3',
    afterMs: 5100,
    say: 's3 accepts the request but can never commit it, because it is partitioned from the other servers.',
  },
  'just-too-late': {
    when: 'applies',
    rule: 'SE4',
    node: 'n1',
    say: 'n1 resumed too late. Its lease has already expired, so its keep-alive fails.',
  },
  fenced: {
    when: 'applies',
    rule: 'PR3',
    node: 'n1',
    say: 'etcd rejects the write because the key is gone, and n1 finally steps down.',
  },
  drift: {
    when: 'rivals',
    afterMs: 5000,
    say: 'n2’s lease expired while it was paused. Now n2 and n3 both believe they are the leader.',
  },
  'own-key': {
    when: 'applies',
    rule: 'EL5',
    node: 'n2',
    say: 'n2 finds that its own key is gone and starts a new session. n3 is the leader.',
  },
  'split-vote': {
    when: 'applies',
    rule: 'raft:RVR4',
    nth: 3,
    say: 'All three servers have voted for themselves. Until they elect a Raft leader, there is no leader among the candidates.',
  },
  'left-behind': {
    when: 'applies',
    rule: 'raft:RV1',
    say: 's1 requests votes with an outdated term, so s2 rejects the request.',
  },
  'written-before': {
    when: 'applies',
    rule: 'raft:C1',
    node: 's1',
    afterMs: 4300,
    say: 's1 finally commits n3’s request, together with an entry from its own term.',
  },
  'all-restart': {
    when: 'applies',
    rule: 'raft:C1',
    node: 's3',
    afterMs: 6000,
    say: 'The database has been rebuilt from the Raft log, and n1 is still the leader.',
  },
  'stuck-disk': {
    when: 'seated',
    node: 'n2',
    afterMs: 5200,
    say: 's2 has replaced s3, whose disk is stalled, as the Raft leader. At last, n2 becomes the leader.',
  },
  'pre-vote': {
    when: 'applies',
    rule: 'raft:PV3',
    say: 'The other servers reject s3’s PreVote because its log is out of date.',
  },
};
