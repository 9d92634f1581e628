/**
 * Defines, for each payments scenario, the event that the scenario demonstrates and the caption
 * shown for that event.
 */
import type { PresetHighlights } from '../../scenario/types';

export const highlights: PresetHighlights = {
  'no-election': {
    when: 'applies',
    rule: 'PB3',
    node: 'b1',
    nth: 3,
    say: 'The bank charges the same invoice a third time, because all three servers processed the order.',
  },
  leader: {
    when: 'applies',
    rule: 'PC3',
    node: 'u1',
    afterMs: 1150,
    say: 'n2 is the leader now and has charged the invoice. The customer finally gets a confirmation.',
  },
  twice: {
    when: 'applies',
    rule: 'PB3',
    node: 'b1',
    afterMs: 1240,
    say: 'n1 resumed and sent its Charge before learning about n2. The invoice has now been charged twice.',
  },
  'fenced-bank': {
    when: 'applies',
    rule: 'PB1',
    node: 'b1',
    say: 'The late Charge from n1 carries fencing token 1. The bank has already seen token 2, so it rejects the request.',
  },
  'fenced-database': {
    when: 'applies',
    rule: 'PD2',
    node: 'd1',
    say: 'The database rejects the stale token from n1, but the bank has already charged twice.',
  },
  idempotent: {
    when: 'applies',
    rule: 'PB2',
    node: 'b1',
    say: 'The bank recognizes the idempotency key in the late Charge from n1 and does not charge again.',
  },
  'crash-between': {
    when: 'applies',
    rule: 'PB3',
    node: 'b1',
    afterMs: 600,
    say: 'n1 crashed before it could record its charge, so the bank charges the invoice again.',
  },
  'granted-token': {
    when: 'applies',
    rule: 'PB1',
    node: 'b1',
    say: 'n1’s lease expired during the pause, so the bank rejects its late Charge.',
  },
  'rank-token': {
    when: 'applies',
    rule: 'PB1',
    node: 'b1',
    say: 'n2 is the leader, but its token is lower than its predecessor’s. The bank rejects its charges.',
  },
};
