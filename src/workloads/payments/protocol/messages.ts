/**
 * Message schemas for customers, servers, the bank and the database. Fields are listed in the order
 * in which they are hashed.
 */
import { intOrNull } from '../../../lib/nullableMessageFields';

/** `done` is false if the request was rejected for a stale fencing token. */
const RESULT_FIELDS = { invoice: 'int', done: 'bool' } as const;

export const MESSAGES_TO_SERVERS = {
  Order: { invoice: 'int' },
  LookupReply: { invoice: 'int', paid: 'bool' },
  ChargeReply: RESULT_FIELDS,
  MarkReply: RESULT_FIELDS,
} as const;
export const MESSAGES_TO_BANK = {
  /**
   * `token` is the server's fencing token at the time it accepted the job, or null if the algorithm
   * has none. `key` is the idempotency key, or null if keys are off.
   */
  Charge: { invoice: 'int', token: intOrNull, key: intOrNull },
} as const;
export const MESSAGES_TO_DATABASE = {
  Lookup: { invoice: 'int' },
  Mark: { invoice: 'int', token: intOrNull },
} as const;
export const MESSAGES_TO_CUSTOMERS = { Paid: { invoice: 'int' } } as const;
