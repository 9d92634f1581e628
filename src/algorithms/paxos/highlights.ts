/**
 * For each Paxos scenario, the event that the scenario demonstrates and the caption shown for that
 * event.
 */
import type { PresetHighlights } from '../../scenario/types';

export const highlights: PresetHighlights = {
  typical: {
    when: 'applies',
    rule: 'CH1',
    node: 'n5',
    say: 'A majority has accepted n5, so the value is chosen and n5 is the leader.',
  },
  best: {
    when: 'applies',
    rule: 'CH1',
    node: 'n5',
    say: 'After two round trips, the value is chosen and n5 is the leader.',
  },
  duel: {
    when: 'applies',
    rule: 'AC2',
    node: 'n2',
    say: 'n2 rejects ballot 1 because it promised ballot 2, and n1 retries with ballot 4. The duel continues, and there is no leader.',
  },
  'duel-ends': {
    when: 'seated',
    node: 'n1',
    say: 'The longer timeout ends the duel, and n1 is the leader.',
  },
  bound: {
    when: 'applies',
    rule: 'PM3',
    node: 'n5',
    say: 'n1 may have been chosen already, so n5 must propose n1 instead of itself.',
  },
  'dead-leader': {
    when: 'applies',
    rule: 'CH1',
    node: 'n1',
    afterMs: 400,
    say: 'The new ballot chooses n5 again, even though n5 is down.',
  },
  'no-majority': {
    when: 'seated',
    node: 'n1',
    afterMs: 2000,
    say: 'A third node has restarted and restored the quorum. n1 is the leader.',
  },
  'multi-typical': {
    when: 'seated',
    node: 'n1',
    afterMs: 1000,
    say: 'n1 is the leader now that a majority has promised its ballot. It has every entry that was chosen earlier.',
  },
  'multi-stable': {
    when: 'applies',
    rule: 'MAD2',
    node: 'n1',
    say: 'Because n1 is the leader, the request is chosen after a single round trip.',
  },
  'multi-gap': {
    when: 'applies',
    rule: 'MPM3',
    node: 'n2',
    say: 'n2 is the leader. It re-proposes the value for slot 2 and fills slot 1 with a no-op.',
  },
  'multi-impatient': {
    when: 'unseated',
    node: 'n3',
    say: 'The followers time out too early, so n3 steps down even though it never failed.',
  },
  'multi-cut-off': {
    when: 'applies',
    rule: 'MNK2',
    node: 'n2',
    afterMs: 2000,
    say: 'The acceptors reject n2’s ballot because it is too low. n3 is still the leader.',
  },
  'multi-silent': {
    when: 'applies',
    rule: 'MAC3',
    afterMs: 995,
    say: 'n3 has promised a higher ballot, so it ignores the Accept from n1 without replying.',
  },
  'lease-typical': {
    when: 'seated',
    node: 'n4',
    afterMs: 3000,
    say: 'n5 is down, and its lease has finally expired. Now n4 is the leader.',
  },
  'lease-best': {
    when: 'seated',
    node: 'n1',
    say: 'After two round trips, the lease is granted and n1 is the leader.',
  },
  'lease-worst': {
    when: 'seated',
    node: 'n3',
    afterMs: 2000,
    say: 'After the restarted acceptors have waited 10 seconds, n3 is the leader. There were never two leaseholders.',
  },
  'lease-too-short': {
    when: 'applies',
    rule: 'LLE1',
    node: 'n1',
    say: 'The lease expires before it can be used, so there is no leader.',
  },
  'lease-release': {
    when: 'seated',
    node: 'n3',
    afterMs: 2500,
    say: 'n1 released the lease, so n3 becomes the leader without waiting 7 seconds for it to expire.',
  },
  'lease-amnesia': {
    when: 'rivals',
    node: 'n3',
    say: 'The restarted acceptors forgot the lease and granted it again. n1 and n3 both believe they are the leader.',
  },
  'lease-drift': {
    when: 'rivals',
    node: 'n3',
    say: 'According to n1’s slow clock, its lease is still valid. n1 and n3 both believe they are the leader.',
  },
  'lease-pause': {
    when: 'rivals',
    node: 'n3',
    say: 'n1 is paused and has not noticed that its lease expired. n1 and n3 both believe they are the leader.',
  },
  'lease-late-answer': {
    when: 'rivals',
    node: 'n1',
    say: 'n3 forgot its promise and accepted an old proposal. n1 and n5 both believe they are the leader.',
  },
};
