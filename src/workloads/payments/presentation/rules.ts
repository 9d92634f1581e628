/**
 * The payments rule table: pseudocode, conditions and captions. The handlers decide which rules
 * apply. Rules that run on a candidate are prefixed with the name of their layer (`app:PY1`).
 */
import type { RuleConditionValues } from '../../../engine/protocol';
import { formatPseudocodeValue } from '../../../sdk/ruleConditionHelpers';
import type { RuleCondition, RuleTable, RuleCaptionContext } from '../../../sdk/ruleTable';
import type { Service } from '../protocol/types';

const PAUSE_SOURCE =
  'Kleppmann 2016, "How to do distributed locking": a pause between the check and the write';
const FENCING_SOURCE = 'Burrows 2006, 2.4 (sequencers); Kleppmann 2016 (fencing tokens)';
const IDEMPOTENCY_SOURCE = 'Kleppmann 2017, chapter 12: a request ID makes an operation idempotent';
const RETRY_SOURCE = 'our choice: customers retry and do not know which server is the leader';
const ORDER = 'Server: on Order';
const LOOKUP = 'Server: on LookupReply';
const CHARGED = 'Server: on ChargeReply, MarkReply';
const BANK = 'Bank: on Charge';
const DATABASE = 'Database: on Lookup, Mark';
const CUSTOMER = 'Customer';

const AT_STAGE = 'a job is at this stage';

const mayTakeOrder: RuleCondition = ({ elect, mine, token }) =>
  elect
    ? {
        text: 'I believe I am the leader',
        value: mine ? `token ${formatPseudocodeValue(token)}` : 'no',
      }
    : { text: 'elect is off', value: '' };

const isRejected: RuleCondition = (_, { message }) => ({
  text:
    message?.type === 'ChargeReply'
      ? 'the bank rejected the charge'
      : 'the database rejected the request',
  value: '',
});

const describeKey =
  (text: string): RuleCondition =>
  ({ count }) => ({
    text,
    value: count === null ? 'no key' : `charges so far: ${formatPseudocodeValue(count)}`,
  });

/**
 * Formats the fencing token comparison if `service` checks tokens, and returns the text `otherwise`
 * if it does not.
 */
const describeFence =
  (service: Service, comparison: string, otherwise: string): RuleCondition =>
  ({ fence, token, maxToken }) =>
    fence === service
      ? {
          text: comparison,
          value: `${formatPseudocodeValue(token)}, ${formatPseudocodeValue(maxToken)}`,
        }
      : { text: otherwise, value: formatPseudocodeValue(fence) };

const isFenced = (service: Service) =>
  describeFence(service, 'token < maxToken', `fence = ${service}`);
const passesFence = (service: Service) =>
  describeFence(service, 'token ≥ maxToken', 'this service does not check tokens');

/** The invoice and token of the message or timer that the step handles. */
export function getRequestValues({
  step,
  message,
}: RuleCaptionContext<unknown, unknown>): RuleConditionValues {
  const { invoice = Number(step.event.timer?.key), token = null } = message as RuleConditionValues;
  return { invoice, token, hasToken: token !== null };
}

/**
 * Reads the caption values of a customer's `Order` message. With a slow disk, that message is not
 * sent until a later step.
 */
function getOrderValues({ step }: RuleCaptionContext<unknown, unknown>): RuleConditionValues {
  const sent = step.effects.find((effect) => effect.do === 'send');
  return { invoice: Number(sent?.message['invoice']), isSent: sent !== undefined };
}

export const rules: RuleTable = {
  'app:PY1': {
    group: ORDER,
    source: PAUSE_SOURCE,
    if: [mayTakeOrder, 'the invoice has no job yet'],
    lines: [
      'if (I am the leader or elect is off) and the invoice has no job:',
      '  token := my fencing token; send Lookup to the database',
    ],
    importance: 'detail',
    row: 'look[s|] up <invoice {{invoice}}|invoices>',
    action: 'lookUp(invoice)',
    caption:
      '{{node, Node}} accepts the order and sends Lookup to check whether invoice {{invoice}} is paid.',
  },
  'app:PY2': {
    group: LOOKUP,
    source: RETRY_SOURCE,
    if: [AT_STAGE, 'the invoice is paid'],
    lines: ['if the invoice is paid: send Paid to the customer'],
    row: 'find[s|] <invoice {{invoice}}|invoices> paid',
    action: 'findInvoice(invoice)',
    caption:
      'Invoice {{invoice}} is already paid, so {{node, node}} just sends Paid to the customer.',
  },
  'app:PY3': {
    group: LOOKUP,
    source: PAUSE_SOURCE,
    else: { of: 'app:PY2', if: 'the invoice is unpaid' },
    do: 'else: process the order for workMs',
    importance: 'detail',
    row: 'process[es|] <invoice {{invoice}}|invoices>',
    action: 'processInvoice(invoice)',
    caption: 'Invoice {{invoice}} was not marked as paid, so {{node, node}} starts processing it.',
  },
  'app:PY4': {
    group: 'Server: when processing is complete',
    source: PAUSE_SOURCE,
    if: AT_STAGE,
    lines: ['send Charge{token, key} to the bank', '(leadership is not checked again)'],
    importance: 'detail',
    row: 'ask[s|] to charge <invoice {{invoice}}|invoices>',
    action: 'askCharge(invoice)',
    reason: 'without checking who leads',
    caption:
      '{{node, Node}} sends Charge for invoice {{invoice}} without checking whether it is the leader.',
  },
  'app:PY5': {
    group: CHARGED,
    source: RETRY_SOURCE,
    if: [AT_STAGE, 'the charge succeeded'],
    lines: ['if the charge succeeded: send Mark{token} to the database'],
    row: 'ask[s|] to mark <invoice {{invoice}}|invoices>',
    action: 'askMark(invoice)',
    reason: 'because the bank has made the charge',
    caption:
      'The bank has charged invoice {{invoice}}, so {{node, node}} sends Mark to the database.',
  },
  'app:PY6': {
    group: CHARGED,
    source: FENCING_SOURCE,
    if: [AT_STAGE, isRejected],
    lines: ['if the request was rejected: abandon the job'],
    importance: 'detail',
    row: '[is|are] rejected: stale token',
    caption:
      '{{from, Node}} rejected {{node, node}}’s request for invoice {{invoice}} because its fencing token is stale.',
  },
  'app:PY7': {
    group: CHARGED,
    source: RETRY_SOURCE,
    if: [AT_STAGE, 'the invoice was marked'],
    lines: ['if the invoice was marked: send Paid to the customer'],
    row: 'confirm[s|] <invoice {{invoice}}|invoices>',
    action: 'confirmInvoice(invoice)',
    reason: 'now charged and marked as paid',
    caption:
      'Invoice {{invoice}} is charged and marked as paid, so {{node, node}} sends Paid to the customer.',
  },
  'app:PY8': {
    group: 'Server: on reply timeout',
    source: RETRY_SOURCE,
    lines: ['after 2 × everyMs: abandon the job', '(the outcome is unknown)'],
    row: 'abandon[s|] <invoice {{invoice}}|invoices>',
    action: 'abandonInvoice(invoice)',
    caption:
      '{{node, Node}} times out waiting for a reply about invoice {{invoice}}. It abandons the job without knowing the outcome.',
  },
  PB2: {
    group: BANK,
    source: IDEMPOTENCY_SOURCE,
    if: describeKey('the key was seen before'),
    lines: ['if the key was seen before: reply success without charging'],
    importance: 'detail',
    row: 'skip[s|] <a repeated charge|repeated charges>',
    caption:
      '{{node, Node}} recognizes the idempotency key for invoice {{invoice}} and does not charge it again.',
  },
  PB1: {
    group: BANK,
    source: FENCING_SOURCE,
    else: { of: 'PB2', if: describeKey('the key is new or absent') },
    if: isFenced('bank'),
    lines: ['else if fence = bank and token < maxToken: reject'],
    importance: 'detail',
    row: 'reject[s|] {{peers}}: stale token',
    action: 'rejectStaleToken',
    caption:
      '{{node, Node}} rejects the Charge from {{from, node}} because it has already seen a token higher than {{token}}.',
  },
  PB3: {
    group: BANK,
    source: FENCING_SOURCE,
    else: { of: 'PB1', if: passesFence('bank') },
    do: 'else: charge; maxToken := max(maxToken, token); persist; reply',
    importance: 'detail',
    row: 'charge[s|] <invoice {{invoice}}|invoices>',
    action: 'chargeInvoice(invoice)',
    reason: 'at the request of {{peers}}',
    caption: {
      by: 'hasToken',
      true: '{{node, Node}} charges invoice {{invoice}} at the request of {{from, node}} (token {{token}}).',
      false: '{{node, Node}} charges invoice {{invoice}} at the request of {{from, node}}.',
    },
  },
  PD1: {
    group: DATABASE,
    source: RETRY_SOURCE,
    do: 'on Lookup: reply whether the invoice is marked as paid',
  },
  PD2: {
    group: DATABASE,
    source: FENCING_SOURCE,
    if: isFenced('database'),
    lines: ['on Mark: if fence = database and token < maxToken: reject'],
    importance: 'detail',
    row: 'reject[s|] {{peers}}: stale token',
    action: 'rejectStaleToken',
    caption:
      '{{node, Node}} rejects the Mark from {{from, node}} because it has already seen a token higher than {{token}}.',
  },
  PD3: {
    group: DATABASE,
    source: FENCING_SOURCE,
    else: { of: 'PD2', if: passesFence('database') },
    do: 'else: mark the invoice as paid; persist; reply',
    row: 'mark[s|] <invoice {{invoice}}|invoices> paid',
    action: 'markInvoice(invoice)',
    caption: '{{node, Node}} marks invoice {{invoice}} as paid.',
  },
  PC1: {
    group: CUSTOMER,
    source: RETRY_SOURCE,
    if: 'no invoice is open',
    lines: ['every everyMs: if no invoice is open, send a new Order to all servers'],
    row: 'order[s|] <invoice {{invoice}}|invoices>',
    action: 'orderInvoice(invoice)',
    caption: {
      by: 'isSent',
      true: '{{node, Node}} sends an Order for invoice {{invoice}} to every server.',
    },
    getValues: getOrderValues,
  },
  PC2: {
    group: CUSTOMER,
    source: RETRY_SOURCE,
    else: { of: 'PC1', if: 'an invoice is open' },
    do: 'else: resend the Order for the open invoice',
    importance: 'detail',
    row: 'order[s|] <invoice {{invoice}}|invoices> again',
    action: 'orderInvoiceAgain(invoice)',
    caption: '{{node, Node}} has no confirmation for invoice {{invoice}}, so it resends the Order.',
    getValues: getOrderValues,
  },
  PC3: {
    group: CUSTOMER,
    source: RETRY_SOURCE,
    if: 'the message is for the open invoice',
    lines: ['on Paid for the open invoice: close the invoice'],
    importance: 'detail',
    row: 'see[s|] <invoice {{invoice}}|invoices> paid',
    action: 'seeInvoice(invoice)',
    caption: '{{node, Node}} receives confirmation that invoice {{invoice}} is paid.',
  },
};
