/**
 * The payments properties, which apply with any underlying algorithm. The checkers read only states
 * and messages, never handlers.
 */
import { onceEach, onceForAKey, nothingUntrue, onlyTheLeader } from './charges';
import { risingAtBank, risingAtDatabase } from './fences';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  onceForAKey,
  risingAtBank,
  risingAtDatabase,
  onceEach,
  nothingUntrue,
  onlyTheLeader,
];

/** The workload's message types, which are hidden from the algorithm's checkers. */
export const messages: readonly string[] = [
  'Order',
  'Lookup',
  'LookupReply',
  'Charge',
  'ChargeReply',
  'Mark',
  'MarkReply',
  'Paid',
];
