/**
 * Message schemas for customers, servers, the bank and the database. Fields are listed in the order
 * in which they are hashed.
 */
import { intOrNull } from '../../../lib/nullableMessageFields';

/** `done` is false if the request was rejected for a stale fencing token. */
const RESULT_FIELDS = { invoice: 'int', done: 'bool' } as const;

export const PAYMENT_SERVER_MESSAGE_SCHEMAS = {
  Order: { invoice: 'int' },
  LookupReply: { invoice: 'int', paid: 'bool' },
  ChargeReply: RESULT_FIELDS,
  MarkReply: RESULT_FIELDS,
} as const;
export const BANK_MESSAGE_SCHEMAS = {
  /**
   * `token` is the server's fencing token at the time it accepted the job, or null if the algorithm
   * has none. `key` is the idempotency key, or null if keys are off.
   */
  Charge: { invoice: 'int', token: intOrNull, key: intOrNull },
} as const;
export const INVOICE_DATABASE_MESSAGE_SCHEMAS = {
  Lookup: { invoice: 'int' },
  Mark: { invoice: 'int', token: intOrNull },
} as const;
export const CUSTOMER_MESSAGE_SCHEMAS = { Paid: { invoice: 'int' } } as const;
