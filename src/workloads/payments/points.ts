/** What each example is there to show, written from its description: when it happens, and how it is said. */
import type { Points } from '../../scenario/types';

export const points: Points = {
  'no-election': {
    when: 'applies',
    rule: 'PB3',
    node: 'b1',
    nth: 3,
    say: 'The bank charges one invoice for the third time: every server does it.',
  },
  leader: {
    when: 'applies',
    rule: 'PC3',
    node: 'u1',
    afterMs: 1150,
    say: 'n2 leads now and has charged: the customer has an answer at last.',
  },
  twice: {
    when: 'applies',
    rule: 'PB3',
    node: 'b1',
    afterMs: 1240,
    say: 'n1 woke up and sent its charge before it heard of n2. But n2 has charged that invoice already: it is paid twice.',
  },
  'fenced-bank': {
    when: 'applies',
    rule: 'PB1',
    node: 'b1',
    say: 'The late charge of n1 bears its old term as a token, 1. The bank has seen 2 and refuses it: that is the fence.',
  },
  'fenced-database': {
    when: 'applies',
    rule: 'PD2',
    node: 'd1',
    say: 'The database refuses n1, but the bank has already charged twice.',
  },
  idempotent: {
    when: 'applies',
    rule: 'PB2',
    node: 'b1',
    say: 'n1 charges late, but the bank knows the key: no money moves.',
  },
  'crash-between': {
    when: 'applies',
    rule: 'PB3',
    node: 'b1',
    afterMs: 600,
    say: 'n1 charged and crashed before it wrote that down: the bank charges again.',
  },
  'granted-token': {
    when: 'applies',
    rule: 'PB1',
    node: 'b1',
    say: 'The lease of n1 is long over: the bank refuses its late charge.',
  },
  'rank-token': {
    when: 'applies',
    rule: 'PB1',
    node: 'b1',
    say: 'n2 leads with a smaller token than the leader before it: the bank refuses its charges.',
  },
};
