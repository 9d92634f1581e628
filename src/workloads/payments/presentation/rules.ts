/**
 * The rules of the payments as numbered pseudocode, as the handlers cite them. On a candidate they bear the
 * part's name (`app:PY1`). Text only; what decided a step is in `guards.ts`.
 */
import type { RuleText } from '../../../engine/protocol';

const GAP =
  'Kleppmann 2016, "How to do distributed locking": a pause between the check and the write';
const FENCE = 'Burrows 2006, 2.4 (sequencers); Kleppmann 2016 (fencing tokens)';
const KEY = 'Kleppmann 2017, chapter 12: a request ID makes an operation idempotent';
const OURS = 'our choice: customers retry and do not know which server is the leader';

function rule(id: string, group: string, source: string, ...lines: readonly string[]): RuleText {
  return { id, source, group, lines };
}

const ORDER = 'Server: on Order';
const LOOKUP = 'Server: on LookupReply';
const CHARGED = 'Server: on ChargeReply, MarkReply';
const BANK = 'Bank: on Charge';
const DATABASE = 'Database: on Lookup, Mark';
const CUSTOMER = 'Customer';

export const rules: readonly RuleText[] = [
  rule(
    'app:PY1',
    ORDER,
    GAP,
    'if (I am the leader or elect is off) and the invoice has no job:',
    '  token := my fencing token; send Lookup to the database',
  ),
  rule('app:PY2', LOOKUP, OURS, 'if the invoice is paid: send Paid to the customer'),
  rule('app:PY3', LOOKUP, GAP, 'else: process the order for workMs'),
  rule(
    'app:PY4',
    'Server: when processing is complete',
    GAP,
    'send Charge{token, key} to the bank',
    '(leadership is not checked again)',
  ),
  rule('app:PY5', CHARGED, OURS, 'if the charge succeeded: send Mark{token} to the database'),
  rule('app:PY6', CHARGED, FENCE, 'if the request was rejected: abandon the job'),
  rule('app:PY7', CHARGED, OURS, 'if the invoice was marked: send Paid to the customer'),
  rule(
    'app:PY8',
    'Server: on reply timeout',
    OURS,
    'after 2 × everyMs: abandon the job',
    '(the outcome is unknown)',
  ),
  rule('PB2', BANK, KEY, 'if the key was seen before: reply success without charging'),
  rule('PB1', BANK, FENCE, 'else if fence = bank and token < maxToken: reject'),
  rule('PB3', BANK, FENCE, 'else: charge; maxToken := max(maxToken, token); persist; reply'),
  rule('PD1', DATABASE, OURS, 'on Lookup: reply whether the invoice is marked as paid'),
  rule('PD2', DATABASE, FENCE, 'on Mark: if fence = database and token < maxToken: reject'),
  rule('PD3', DATABASE, FENCE, 'else: mark the invoice as paid; persist; reply'),
  rule(
    'PC1',
    CUSTOMER,
    OURS,
    'every everyMs: if no invoice is open, send a new Order to all servers',
  ),
  rule('PC2', CUSTOMER, OURS, 'else: resend the Order for the open invoice'),
  rule('PC3', CUSTOMER, OURS, 'on Paid for the open invoice: close the invoice'),
];
