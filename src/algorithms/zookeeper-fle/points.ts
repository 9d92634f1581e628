/** What each example is there to show, written from its description: when it happens, and how it is said. */
import type { Points } from '../../scenario/types';

export const points: Points = {
  typical: {
    when: 'seated',
    node: 'n4',
    afterMs: 300,
    say: 'A quorum has the log of n4. Only now n4 leads.',
  },
  best: {
    when: 'seated',
    node: 'n5',
    say: 'All voted for n5, and a quorum has its log: n5 leads.',
  },
  'longest-log': {
    when: 'seated',
    node: 'n2',
    say: 'n2 leads although three ids are higher: its log goes further.',
  },
  'late-joiner': {
    when: 'applies',
    rule: 'UD1',
    node: 'n5',
    say: 'n5 has the highest id, but nobody votes again: it joins n4, which leads on.',
  },
  'elected-dies': {
    when: 'applies',
    rule: 'CL3',
    say: 'They all chose n5, and n5 is dead. Their connections were refused five times, so they vote again.',
  },
  hasty: {
    when: 'applies',
    rule: 'AE2',
    node: 'n3',
    say: 'n1 is ahead of n3, which was elected too early: n3 closes the connection.',
  },
  'cut-off': {
    when: 'applies',
    rule: 'NL1',
    node: 'n5',
    afterMs: 3000,
    say: 'n5 takes over the log of n4, which leads: what n5 alone had is cut off.',
  },
  forgetful: {
    when: 'seated',
    node: 'n1',
    afterMs: 420,
    say: 'n1 leads, and a committed transaction is gone: one disk forgot it.',
  },
  'majority-lost': {
    when: 'seated',
    node: 'n4',
    afterMs: 5000,
    say: 'A third server is back, and three of five are a quorum: n4 leads.',
  },
};
