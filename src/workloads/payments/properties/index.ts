/**
 * The payments properties, which apply with any underlying algorithm. The checkers read only states
 * and messages, never handlers.
 */
import {
  oneChargePerInvoiceProperty,
  oneChargePerIdempotencyKeyProperty,
  noFalsePaymentConfirmationProperty,
  onlyLeaderAcceptsOrdersProperty,
} from './chargeSafetyProperties';
import { fencingAtBankProperty, fencingAtDatabaseProperty } from './fencingProperties';
import type { Property } from '../../../properties/types';

export const properties: readonly Property[] = [
  oneChargePerIdempotencyKeyProperty,
  fencingAtBankProperty,
  fencingAtDatabaseProperty,
  oneChargePerInvoiceProperty,
  noFalsePaymentConfirmationProperty,
  onlyLeaderAcceptsOrdersProperty,
];

/**
 * The workload's message types. The election algorithm's property checkers ignore these messages.
 */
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
