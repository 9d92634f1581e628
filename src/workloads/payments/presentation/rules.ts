/**
 * The payments rule table: pseudocode, conditions and captions. The handlers decide which rules
 * apply. Rules that run on a candidate are prefixed with the name of their layer (`app:PY1`).
 */
import type { Values } from '../../../engine/protocol';
import { shown } from '../../../sdk/conditions';
import type { Condition, RuleTable, Told } from '../../../sdk/ruleTable';
import { describeRules } from '../../shared/rules';
import type { Fence } from '../protocol/types';

const GAP =
  'Kleppmann 2016, "How to do distributed locking": a pause between the check and the write';
const FENCE = 'Burrows 2006, 2.4 (sequencers); Kleppmann 2016 (fencing tokens)';
const KEY = 'Kleppmann 2017, chapter 12: a request ID makes an operation idempotent';
const OURS = 'our choice: customers retry and do not know which server is the leader';
const ORDER = 'Server: on Order';
const LOOKUP = 'Server: on LookupReply';
const CHARGED = 'Server: on ChargeReply, MarkReply';
const BANK = 'Bank: on Charge';
const DATABASE = 'Database: on Lookup, Mark';
const CUSTOMER = 'Customer';

const AT_STAGE = 'a job is at this stage';

const mayTakeOrder: Condition = ({ elect, mine, token }) =>
  elect
    ? { text: 'I believe I am the leader', value: mine ? `token ${shown(token)}` : 'no' }
    : { text: 'elect is off', value: '' };

const isRejected: Condition = (_, { message }) => ({
  text:
    message?.type === 'ChargeReply'
      ? 'the bank rejected the charge'
      : 'the database rejected the request',
  value: '',
});

const describeKey =
  (text: string): Condition =>
  ({ count }) => ({ text, value: count === null ? 'no key' : `charges so far: ${shown(count)}` });

/** The token comparison if `service` checks tokens, and the text `otherwise` if it does not. */
const describeFence =
  (service: Fence, comparison: string, otherwise: string): Condition =>
  ({ fence, token, maxToken }) =>
    fence === service
      ? { text: comparison, value: `${shown(token)}, ${shown(maxToken)}` }
      : { text: otherwise, value: shown(fence) };

const isFenced = (service: Fence) =>
  describeFence(service, 'token < maxToken', `fence = ${service}`);
const passesFence = (service: Fence) =>
  describeFence(service, 'token ≥ maxToken', 'this service does not check tokens');

/** The invoice and token of the message or timer that the step handles. */
function readRequest({ step, message }: Told<unknown, unknown>): Values {
  const { invoice = Number(step.event.timer?.key), token = null } = message as Values;
  return { invoice, token, hasToken: token !== null };
}

/** With a slow disk, a new Order is only sent in a later step. */
function readOrder({ step }: Told<unknown, unknown>): Values {
  const sent = step.effects.find((effect) => effect.do === 'send');
  return { invoice: Number(sent?.message['invoice']), isSent: sent !== undefined };
}

const table: RuleTable = {
  'app:PY1': {
    group: ORDER,
    source: GAP,
    if: [mayTakeOrder, 'the invoice has no job yet'],
    lines: [
      'if (I am the leader or elect is off) and the invoice has no job:',
      '  token := my fencing token; send Lookup to the database',
    ],
    say: '{{node}} accepts the order and sends Lookup to check whether invoice {{invoice}} is paid.',
  },
  'app:PY2': {
    group: LOOKUP,
    source: OURS,
    if: [AT_STAGE, 'the invoice is paid'],
    lines: ['if the invoice is paid: send Paid to the customer'],
    say: 'Invoice {{invoice}} is already paid, so {{node}} just sends Paid to the customer.',
  },
  'app:PY3': {
    group: LOOKUP,
    source: GAP,
    else: { of: 'app:PY2', if: 'the invoice is unpaid' },
    do: 'else: process the order for workMs',
    say: 'Invoice {{invoice}} is unpaid, so {{node}} starts processing it.',
  },
  'app:PY4': {
    group: 'Server: when processing is complete',
    source: GAP,
    if: AT_STAGE,
    lines: ['send Charge{token, key} to the bank', '(leadership is not checked again)'],
    say: '{{node}} sends Charge for invoice {{invoice}} without checking that it is still the leader.',
  },
  'app:PY5': {
    group: CHARGED,
    source: OURS,
    if: [AT_STAGE, 'the charge succeeded'],
    lines: ['if the charge succeeded: send Mark{token} to the database'],
    say: 'The bank has charged invoice {{invoice}}, so {{node}} sends Mark to the database.',
  },
  'app:PY6': {
    group: CHARGED,
    source: FENCE,
    if: [AT_STAGE, isRejected],
    lines: ['if the request was rejected: abandon the job'],
    say: '{{from}} rejected {{node}}’s request for invoice {{invoice}} because its fencing token is stale.',
  },
  'app:PY7': {
    group: CHARGED,
    source: OURS,
    if: [AT_STAGE, 'the invoice was marked'],
    lines: ['if the invoice was marked: send Paid to the customer'],
    say: 'Invoice {{invoice}} is charged and marked as paid, so {{node}} sends Paid to the customer.',
  },
  'app:PY8': {
    group: 'Server: on reply timeout',
    source: OURS,
    lines: ['after 2 × everyMs: abandon the job', '(the outcome is unknown)'],
    say: '{{node}} times out waiting for a reply about invoice {{invoice}}. It abandons the job without knowing the outcome.',
  },
  PB2: {
    group: BANK,
    source: KEY,
    if: describeKey('the key was seen before'),
    lines: ['if the key was seen before: reply success without charging'],
    say: '{{node}} recognizes the idempotency key for invoice {{invoice}} and does not charge it again.',
  },
  PB1: {
    group: BANK,
    source: FENCE,
    else: { of: 'PB2', if: describeKey('the key is new or absent') },
    if: isFenced('bank'),
    lines: ['else if fence = bank and token < maxToken: reject'],
    say: '{{node}} rejects the Charge from {{from}} because it has already seen a token higher than {{token}}.',
  },
  PB3: {
    group: BANK,
    source: FENCE,
    else: { of: 'PB1', if: passesFence('bank') },
    do: 'else: charge; maxToken := max(maxToken, token); persist; reply',
    say: {
      by: 'hasToken',
      true: '{{node}} charges invoice {{invoice}} at the request of {{from}} (token {{token}}).',
      false: '{{node}} charges invoice {{invoice}} at the request of {{from}}.',
    },
  },
  PD1: {
    group: DATABASE,
    source: OURS,
    do: 'on Lookup: reply whether the invoice is marked as paid',
  },
  PD2: {
    group: DATABASE,
    source: FENCE,
    if: isFenced('database'),
    lines: ['on Mark: if fence = database and token < maxToken: reject'],
    say: '{{node}} rejects the Mark from {{from}} because it has already seen a token higher than {{token}}.',
  },
  PD3: {
    group: DATABASE,
    source: FENCE,
    else: { of: 'PD2', if: passesFence('database') },
    do: 'else: mark the invoice as paid; persist; reply',
    say: '{{node}} marks invoice {{invoice}} as paid.',
  },
  PC1: {
    group: CUSTOMER,
    source: OURS,
    if: 'no invoice is open',
    lines: ['every everyMs: if no invoice is open, send a new Order to all servers'],
    say: { by: 'isSent', true: '{{node}} sends an Order for invoice {{invoice}} to every server.' },
    tell: readOrder,
  },
  PC2: {
    group: CUSTOMER,
    source: OURS,
    else: { of: 'PC1', if: 'an invoice is open' },
    do: 'else: resend the Order for the open invoice',
    say: '{{node}} has no confirmation for invoice {{invoice}}, so it resends the Order.',
    tell: readOrder,
  },
  PC3: {
    group: CUSTOMER,
    source: OURS,
    if: 'the message is for the open invoice',
    lines: ['on Paid for the open invoice: close the invoice'],
    say: '{{node}} receives confirmation that invoice {{invoice}} is paid.',
  },
};

export const { rules, guards, sentences, ruleTexts } = describeRules(
  'payments',
  table,
  readRequest,
);
