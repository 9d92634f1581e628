/**
 * The payments properties, which apply with any underlying algorithm. The checkers read only states
 * and messages, never handlers.
 */
import {
  noFalseConfirmation,
  oneChargePerInvoice,
  oneChargePerKey,
  onlyLeaderAcceptsOrders,
} from './charges';
import { fencingAtBank, fencingAtDatabase } from './fencing';

export const properties = [
  oneChargePerKey,
  fencingAtBank,
  fencingAtDatabase,
  oneChargePerInvoice,
  noFalseConfirmation,
  onlyLeaderAcceptsOrders,
];

/** The workload's message types, which the election algorithm's checkers ignore. */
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
