/**
 * The payments properties, which apply with any underlying algorithm. The checkers read only states
 * and messages, never handlers.
 */
import {
  oneChargePerInvoice,
  oneChargePerKey,
  noFalseConfirmation,
  onlyLeaderAcceptsOrders,
} from './charges';
import { fencingAtBank, fencingAtDatabase } from './fencing';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  oneChargePerKey,
  fencingAtBank,
  fencingAtDatabase,
  oneChargePerInvoice,
  noFalseConfirmation,
  onlyLeaderAcceptsOrders,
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
