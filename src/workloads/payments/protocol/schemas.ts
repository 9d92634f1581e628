/** What customers, servers, bank and database say: the fields of each message, in hash order. */
import { intOrNull } from '../../../lib/orNull';

/** `done` false: turned away, the token was older than one seen before. */
const DONE = { invoice: 'int', done: 'bool' } as const;

export const TO_SERVERS = {
  Order: { invoice: 'int' },
  LookupReply: { invoice: 'int', paid: 'bool' },
  ChargeReply: DONE,
  MarkReply: DONE,
} as const;
export const TO_BANK = {
  /**
   * `token`: the number of the leadership under which the job was taken; null: the algorithm has none.
   * `key`: by which the bank knows a repetition; null: none is sent.
   */
  Charge: { invoice: 'int', token: intOrNull, key: intOrNull },
} as const;
export const TO_DATABASE = {
  Lookup: { invoice: 'int' },
  Mark: { invoice: 'int', token: intOrNull },
} as const;
export const TO_CUSTOMERS = { Paid: { invoice: 'int' } } as const;
