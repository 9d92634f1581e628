/** Message schemas by the kind of node that receives them. Fields are listed in the order in which they are hashed. */
import { intOrNull } from '../../../lib/nullableMessageFields';

/** `done` is false if the request was rejected for a stale fencing token. */
const RESULT_FIELDS = { invoice: 'int', done: 'bool' } as const;

export const SERVER_MESSAGES = {
  Order: { invoice: 'int' },
  LookupReply: { invoice: 'int', paid: 'bool' },
  ChargeReply: RESULT_FIELDS,
  MarkReply: RESULT_FIELDS,
} as const;

export const BANK_MESSAGES = {
  /**
   * `token` is the server's fencing token at the time it accepted the job, or null if the algorithm
   * has none. `key` is the idempotency key, or null if keys are off.
   */
  Charge: { invoice: 'int', token: intOrNull, key: intOrNull },
} as const;

export const DATABASE_MESSAGES = {
  Lookup: { invoice: 'int' },
  Mark: { invoice: 'int', token: intOrNull },
} as const;

export const CUSTOMER_MESSAGES = { Paid: { invoice: 'int' } } as const;
