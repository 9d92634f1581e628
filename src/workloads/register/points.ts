/** What each example is there to show, written from its description: when it happens, and how it is said. */
import type { Points } from '../../scenario/types';

export const points: Points = {
  calm: {
    when: 'applies',
    rule: 'app:RL6',
    node: 'n1',
    say: 'A majority has just confirmed that n1 leads, so its answer is right.',
  },
  'raft-split': {
    when: 'applies',
    rule: 'RU5',
    node: 'u1',
    afterMs: 1000,
    say: 'u1 has waited in vain: n1 cannot reach a majority, so it says nothing wrong.',
  },
  'bully-split': {
    when: 'applies',
    rule: 'RU3',
    node: 'u1',
    afterMs: 1440,
    say: 'u1 is told something that is no longer true: n2 and n3 both lead, and both answer.',
  },
  'leader-reads': {
    when: 'applies',
    rule: 'RU3',
    node: 'u1',
    afterMs: 1740,
    say: 'u1 is told something that is no longer true: n1 answers without asking.',
  },
  lease: {
    when: 'applies',
    rule: 'app:RL5',
    node: 'n1',
    afterMs: 1700,
    say: 'The lease of n1 has run out: it must ask the others first, and u1 waits.',
  },
  'lease-drift': {
    when: 'applies',
    rule: 'RU3',
    node: 'u4',
    afterMs: 2480,
    say: 'By its slow clock n1 still has its lease: u4 is told something that is no longer true.',
  },
  bottleneck: {
    when: 'applies',
    rule: 'app:RL8',
    node: 'n1',
    afterMs: 800,
    say: 'Users wait in line at n1, which works on one request after the other. Four servers do nothing.',
  },
  relieved: {
    when: 'applies',
    rule: 'app:RL8',
    node: 'n2',
    afterMs: 800,
    say: 'n2 answers reads too, so hardly anybody waits at n1.',
  },
  local: {
    when: 'applies',
    rule: 'RU3',
    node: 'u3',
    say: 'n3 answers from its own copy, which is old: u3 is told what was true before.',
  },
};
