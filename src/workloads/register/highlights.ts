/**
 * Defines, for each register scenario, the event that the scenario demonstrates and the caption
 * shown for that event.
 */
import type { PresetHighlights } from '../../scenario/types';

export const highlights: PresetHighlights = {
  calm: {
    when: 'applies',
    rule: 'app:RL6',
    node: 'n1',
    say: 'A majority has just confirmed that n1 is the leader, so the value it returns is current.',
  },
  'raft-split': {
    when: 'applies',
    rule: 'RU5',
    node: 'u1',
    afterMs: 1000,
    say: 'u1’s request times out. n1 cannot reach a majority, so it does not respond.',
  },
  'bully-split': {
    when: 'applies',
    rule: 'RU3',
    node: 'u1',
    afterMs: 1440,
    say: 'u1 reads a stale value. n2 and n3 both believe they are the leader, and both serve requests.',
  },
  'leader-reads': {
    when: 'applies',
    rule: 'RU3',
    node: 'u1',
    afterMs: 1740,
    say: 'u1 reads a stale value, because n1 answered without contacting a majority.',
  },
  lease: {
    when: 'applies',
    rule: 'app:RL5',
    node: 'n1',
    afterMs: 1700,
    say: 'n1’s lease has expired, so it must contact a majority while u1 waits.',
  },
  'lease-drift': {
    when: 'applies',
    rule: 'RU3',
    node: 'u4',
    afterMs: 2480,
    say: 'According to n1’s slow clock, its lease is still valid. As a result, u4 reads a stale value.',
  },
  bottleneck: {
    when: 'applies',
    rule: 'app:RL8',
    node: 'n1',
    afterMs: 800,
    say: 'Requests are queuing at n1, which processes them one at a time. The other four servers are idle.',
  },
  relieved: {
    when: 'applies',
    rule: 'app:RL8',
    node: 'n2',
    afterMs: 800,
    say: 'n2 also answers reads, so few requests have to wait at n1.',
  },
  local: {
    when: 'applies',
    rule: 'RU3',
    node: 'u3',
    say: 'n3 answered from its outdated local copy, so u3 reads a stale value.',
  },
};
