/**
 * For each Raft scenario, the event that the scenario demonstrates and the caption shown for that
 * event.
 */
import type { PresetHighlights } from '../../scenario/types';

export const highlights: PresetHighlights = {
  'leader-crashes': {
    when: 'seated',
    node: 'n1',
    afterMs: 1000,
    say: 'With three of the five votes, n1 has a majority and becomes the new leader.',
  },
  'old-leader': {
    when: 'applies',
    rule: 'T1',
    node: 'n1',
    afterMs: 2000,
    say: 'n1 sees the higher term and steps down, leaving n5 as the only leader.',
  },
  'split-vote': {
    when: 'applies',
    rule: 'RVR2',
    nth: 6,
    afterMs: 430,
    say: 'The vote is split. n1 and n2 each have two of the three votes they need, so there is no leader.',
  },
  'majority-lost': {
    when: 'seated',
    node: 'n3',
    afterMs: 2400,
    say: 'A third node is back, which restores the majority. n3 is elected leader.',
  },
  'restart-all': {
    when: 'applies',
    rule: 'C1',
    node: 'n5',
    afterMs: 2200,
    say: 'n5, the new leader, commits the old entries together with the first entry of its own term.',
  },
  'log-repair': {
    when: 'applies',
    rule: 'AE5',
    node: 'n7',
    say: 'n7 replaces its conflicting entries with those of the leader, n1.',
  },
  'published-downtime': {
    when: 'seated',
    node: 'n2',
    afterMs: 44,
    say: 'The first election had no winner. n2 wins the second and becomes the leader.',
  },
  'first-timeout': {
    when: 'seated',
    node: 'n5',
    afterMs: 1,
    say: "n5's election timer fired first of the four, so n5 won the election.",
  },
  'returning-server': {
    when: 'unseated',
    node: 'n1',
    afterMs: 1500,
    say: 'n5 rejoins with a higher term, which forces the healthy leader n1 to step down.',
  },
  'returning-pre-vote': {
    when: 'applies',
    rule: 'AE2',
    node: 'n5',
    afterMs: 1500,
    say: 'n5 rejoins as a follower, and n1 remains the leader without interruption.',
  },
  'one-way-link': {
    when: 'unseated',
    node: 'n1',
    afterMs: 300,
    say: 'n2 requests votes in a higher term, so n1 steps down. The same will happen to every later leader.',
  },
  'one-way-link-checked': {
    when: 'applies',
    rule: 'CQ3',
    node: 'n4',
    say: "n4 has recently heard from the leader, so it ignores n2's vote request. n1 remains the leader.",
  },
  'deaf-leader': {
    when: 'applies',
    rule: 'CQ2',
    node: 'n1',
    say: 'n1 is not receiving replies from a majority, so it steps down.',
  },
  'stale-read': {
    when: 'applies',
    rule: 'RD1',
    node: 'n1',
    afterMs: 1500,
    say: 'n1 still believes it is the leader and returns “old”, although the majority has already written “new”.',
  },
  'read-index': {
    when: 'applies',
    rule: 'CR4',
    node: 'n1',
    afterMs: 2000,
    say: 'n1 could not confirm its leadership, so it never returned a stale value. Now it steps down.',
  },
  'lease-read': {
    when: 'applies',
    rule: 'LL2',
    node: 'n1',
    say: "n1's lease has expired, so n1 steps down before any other node can be elected.",
  },
  'hand-over': {
    when: 'seated',
    node: 'n3',
    say: 'n1 has transferred leadership to n3. No node had to wait for an election timeout.',
  },
  'hand-over-fails': {
    when: 'applies',
    rule: 'TL4',
    node: 'n1',
    say: 'n3 has not taken over, so n1 remains the leader and accepts requests again.',
  },
  'learner-joins': {
    when: 'applies',
    rule: 'MC5',
    node: 'n1',
    nth: 2,
    say: 'n4 has caught up and is promoted to voter. A majority is now three of four voters.',
  },
  'leader-removed': {
    when: 'applies',
    rule: 'MC7',
    node: 'n1',
    say: "The other four nodes have committed n1's removal, so n1 steps down.",
  },
  'both-majorities': {
    when: 'applies',
    rule: 'MC6',
    node: 'n1',
    say: 'Both majorities have stored the joint configuration. From now on, the voters are n1, n4 and n5.',
  },
  'removed-returns': {
    when: 'unseated',
    node: 'n1',
    afterMs: 1500,
    say: 'n5 does not know that it was removed. Its higher term forces the healthy leader n1 to step down.',
  },
  'removed-ignored': {
    when: 'applies',
    rule: 'CQ3',
    afterMs: 1500,
    say: 'n5 tries again, but the other nodes have recently heard from n1 and ignore it. n1 remains the leader.',
  },
  'added-empty': {
    when: 'acts',
    node: 'n1',
    afterMs: 700,
    say: 'With n4 added, a majority is three of four. But n3 is down and n4 is unreachable, so n1 cannot commit anything.',
  },
  'snapshot-sent': {
    when: 'applies',
    rule: 'SN3',
    node: 'n5',
    say: "n5 missed forty entries that n1 has already compacted, so it receives n1's snapshot instead.",
  },
  'two-at-once': {
    when: 'seated',
    node: 'n4',
    say: 'n1 and n2 never learned that n4 and n5 were added, so they still count two votes as a majority.',
  },
  'changed-too-early': {
    when: 'seated',
    node: 'n1',
    afterMs: 480,
    say: 'n1 is elected by three of five voters. Its log is missing “paid”, which two of three voters had committed.',
  },
  ticks: {
    when: 'stands',
    nth: 2,
    afterMs: 1000,
    say: 'Two election timers fire on almost the same tick, so n5 and n2 both become candidates.',
  },
  'forgotten-terms': {
    when: 'seated',
    node: 'n2',
    afterMs: 600,
    say: 'n2 is elected without the entry that n1 committed. Terms were reset, so its log from term 5 looks more up-to-date.',
  },
};
