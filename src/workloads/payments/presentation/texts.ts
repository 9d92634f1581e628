/** English text for the payments workload, by translation key. Includes the scenario texts. */
import { scenarioTexts } from './scenarioTexts';

export const paymentsEnglishTexts: { readonly [key: string]: string } = {
  'payments.kind.customer': 'customer',
  'payments.kind.bank': 'bank',
  'payments.kind.database': 'database',
  'payments.role.open': 'open',
  'payments.role.shopping': 'customer',
  'payments.opens': 'it has started',
  'payments.begins': 'it starts placing orders',

  'payments.word.Order': 'Order, invoice',
  'payments.word.Lookup': 'Look up invoice',
  'payments.word.paidAlready': 'Paid invoice',
  'payments.word.unpaid': 'Unpaid invoice',
  'payments.word.Charge': 'Charge invoice',
  'payments.word.Charge.token': 'Charge with token',
  'payments.word.ChargeReply.yes': 'Charged invoice',
  'payments.word.ChargeReply.no': 'Rejected invoice',
  'payments.word.Mark': 'Mark invoice',
  'payments.word.Mark.token': 'Mark with token',
  'payments.word.MarkReply.yes': 'Marked invoice',
  'payments.word.MarkReply.no': 'Rejected invoice',
  'payments.word.Paid': 'Paid invoice',

  'payments.mark.door': 'highest fencing token seen',
  'payments.count.charges': 'charges',
  'payments.count.double': 'extra',
  'payments.count.charged': 'charged',
  'payments.count.jobs': 'invoice',

  'payments.figure.invoices': 'invoices: {{value}}',
  'payments.figure.charges': 'charges: {{value}}',
  'payments.alarm.doubleCharges': 'extra charges: {{value}}',
  'payments.figure.refused': 'rejected: {{value}}',

  'payments.amount.invoices': 'invoices',
  'payments.amount.paid': 'paid invoices',
  'payments.amount.charges': 'charges made by the bank',
  'payments.amount.doubleCharges': 'duplicate charges',
  'payments.amount.refused': 'charges rejected by the bank',

  'payments.wait.order': 'next order',
  'payments.wait.work': 'processing time',
  'payments.wait.patience': 'reply timeout',

  'payments.var.made': 'the number of invoices this customer has created',
  'payments.var.open': 'the invoice that is awaiting confirmation',
  'payments.var.paid': 'the number of invoices confirmed as paid',
  'payments.var.maxToken': 'the highest fencing token seen so far',
  'payments.var.charges': 'the total number of charges',
  'payments.var.doubleCharges': 'the number of duplicate charges',
  'payments.var.refused': 'the most recently rejected fencing token',
  'payments.var.refusals': 'the number of rejected charges',
  'payments.var.marked': 'the number of invoices marked as paid',

  'payments.param.customers.label': 'Number of customers',
  'payments.param.customers': 'The number of customers.',
  'payments.param.everyMs.label': 'Order interval',
  'payments.param.everyMs':
    'How often a customer places a new order or retries an unconfirmed one.',
  'payments.param.workMs.label': 'Processing time',
  'payments.param.workMs':
    'The delay between when a server looks up an invoice and when it charges the invoice.',
  'payments.param.elect.label': 'Use leader election',
  'payments.param.elect':
    'If on, only the leader processes orders. If off, every server processes every order.',
  'payments.param.fence.label': 'Fencing tokens checked by',
  'payments.param.fence':
    'Which service checks fencing tokens and rejects requests from stale leaders.',
  'payments.param.fence.none': 'none',
  'payments.param.fence.database': 'the database',
  'payments.param.fence.bank': 'the bank',
  'payments.param.idempotency.label': 'Idempotency keys',
  'payments.param.idempotency':
    'Each charge carries an idempotency key derived from the invoice, and the bank charges each key only once.',

  'payments.onWaking.again': 'it will charge an invoice that has already been paid',
  'payments.onWaking': 'it will charge the invoice it was processing',

  ...scenarioTexts,
};
