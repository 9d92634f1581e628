/**
 * The bank, which moves money, and the database, which records paid invoices. Either can enforce
 * fencing by rejecting tokens lower than the highest it has seen. The check and the effect are
 * atomic, and the highest token survives a crash (Burrows 2006, 2.4; Kleppmann 2016).
 */
import type { ProtocolLayer, WithWorkloadParams } from '../../../engine/protocol';
import {
  EMPTY_CHUNKED_COUNTS,
  getCountAt,
  incrementCountAt,
} from '../../../lib/immutableCounterArray';
import {
  BANK_MESSAGE_SCHEMAS,
  INVOICE_DATABASE_MESSAGE_SCHEMAS,
  PAYMENT_SERVER_MESSAGE_SCHEMAS,
} from './messages';
import type {
  BankHandlerContext,
  BankNodeState,
  ChargeRequest,
  DatabaseNodeState,
  DatabaseLookupRequest,
  MarkInvoicePaidRequest,
  PaymentsParams,
  BankMessages,
  InvoiceDatabaseMessages,
} from './types';

/** True if the token is lower than the highest one seen. An equal token is accepted. */
function isStaleToken(token: number | null, maxToken: number | null): boolean {
  return token !== null && maxToken !== null && token < maxToken;
}

function getHigherToken(a: number | null, b: number | null): number | null {
  if (a === null || b === null) return a ?? b;
  return Math.max(a, b);
}

function onCharge(
  s: BankNodeState,
  { invoice, token, key }: ChargeRequest,
  ctx: BankHandlerContext,
): void {
  const { fence } = ctx.params.workload;
  const { maxToken, charges } = s.stable;
  // A known idempotency key always gets the saved result, regardless of the sender or its token.
  const count = key === null ? null : getCountAt(charges, key - 1);
  const isKnown = ctx.when('PB2', count !== null && count > 0, { count });
  const isStale = fence === 'bank' && isStaleToken(token, maxToken);
  if (!isKnown && ctx.when('PB1', isStale, { fence, token, maxToken })) {
    s.refused = token;
    s.refusals += 1;
    ctx.reply({ type: 'ChargeReply', invoice, done: false });
    return;
  }
  if (!isKnown) ctx.rule('PB3');
  s.stable = {
    maxToken: getHigherToken(maxToken, token),
    charges: isKnown ? charges : incrementCountAt(charges, invoice - 1),
  };
  ctx.persist();
  ctx.reply({ type: 'ChargeReply', invoice, done: true });
}

export const bankProtocolLayer: ProtocolLayer<
  BankNodeState,
  BankMessages,
  never,
  WithWorkloadParams<PaymentsParams>
> = {
  plain: true,
  messages: BANK_MESSAGE_SCHEMAS,
  sends: { ChargeReply: PAYMENT_SERVER_MESSAGE_SCHEMAS.ChargeReply },
  timers: [],
  suspect: '',
  init: () => ({
    stable: { maxToken: null, charges: EMPTY_CHUNKED_COUNTS },
    refused: null,
    refusals: 0,
  }),
  copyState: (s) => ({ ...s, stable: { ...s.stable } }),
  onStart: (_, ctx) => ctx.becomes('open', 'payments.opens'),
  onRestart: (_, ctx) => ctx.becomes('open', 'payments.opens'),
  on: { Charge: onCharge },
  timeouts: {},
};

function onLookup(
  s: DatabaseNodeState,
  { invoice }: DatabaseLookupRequest,
  ctx: BankHandlerContext,
): void {
  ctx.rule('PD1');
  ctx.reply({ type: 'LookupReply', invoice, paid: getCountAt(s.stable.paid, invoice - 1) > 0 });
}

function onMark(
  s: DatabaseNodeState,
  { invoice, token }: MarkInvoicePaidRequest,
  ctx: BankHandlerContext,
): void {
  const { maxToken, paid } = s.stable;
  const { fence } = ctx.params.workload;
  const isStale = fence === 'database' && isStaleToken(token, maxToken);
  if (ctx.when('PD2', isStale, { fence, token, maxToken })) {
    s.refused = token;
    ctx.reply({ type: 'MarkReply', invoice, done: false });
    return;
  }
  ctx.rule('PD3');
  s.stable = {
    maxToken: getHigherToken(maxToken, token),
    paid: incrementCountAt(paid, invoice - 1),
  };
  ctx.persist();
  ctx.reply({ type: 'MarkReply', invoice, done: true });
}

export const databaseProtocolLayer: ProtocolLayer<
  DatabaseNodeState,
  InvoiceDatabaseMessages,
  never,
  WithWorkloadParams<PaymentsParams>
> = {
  plain: true,
  messages: INVOICE_DATABASE_MESSAGE_SCHEMAS,
  sends: {
    LookupReply: PAYMENT_SERVER_MESSAGE_SCHEMAS.LookupReply,
    MarkReply: PAYMENT_SERVER_MESSAGE_SCHEMAS.MarkReply,
  },
  timers: [],
  suspect: '',
  init: () => ({ stable: { maxToken: null, paid: EMPTY_CHUNKED_COUNTS }, refused: null }),
  copyState: (s) => ({ ...s, stable: { ...s.stable } }),
  onStart: (_, ctx) => ctx.becomes('open', 'payments.opens'),
  onRestart: (_, ctx) => ctx.becomes('open', 'payments.opens'),
  on: { Lookup: onLookup, Mark: onMark },
  timeouts: {},
};
