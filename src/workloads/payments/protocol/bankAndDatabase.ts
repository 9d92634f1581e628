/**
 * The bank, which moves money, and the database, which records paid invoices. Either can enforce
 * fencing by rejecting tokens lower than the highest it has seen. The check and the effect are
 * atomic, and the highest token survives a crash (Burrows 2006, 2.4; Kleppmann 2016).
 */
import type { MessageContext, WithWorkloadParams } from '../../../engine/protocol';
import {
  EMPTY_CHUNKED_COUNTS,
  getCountAt,
  incrementCountAt,
} from '../../../lib/collections/immutableCounterArray';
import { defineLayer } from '../../../sdk/defineLayer';
import { BANK_MESSAGES, DATABASE_MESSAGES, SERVER_MESSAGES } from './messages';
import type { BankState, DatabaseState, Messages, Params } from './types';

type ServiceContext = MessageContext<Messages, never, WithWorkloadParams<Params>>;

/** True if the token is lower than the highest one seen. An equal token is accepted. */
function isStaleToken(token: number | null, maxToken: number | null): boolean {
  return token !== null && maxToken !== null && token < maxToken;
}

function getHigherToken(a: number | null, b: number | null): number | null {
  if (a === null || b === null) return a ?? b;
  return Math.max(a, b);
}

function onCharge(
  s: BankState,
  { invoice, token, key }: Messages['Charge'],
  ctx: ServiceContext,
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

export const bank = defineLayer({
  history: ['refusals'],
  manualStatus: true,
  messages: BANK_MESSAGES,
  sends: { ChargeReply: SERVER_MESSAGES.ChargeReply },
  initialState: (): BankState => ({
    stable: { maxToken: null, charges: EMPTY_CHUNKED_COUNTS },
    refused: null,
    refusals: 0,
  }),
  onStart: (_s, ctx) => ctx.becomes('open', 'payments.opens'),
  onMessage: { Charge: onCharge },
});

function onLookup(s: DatabaseState, { invoice }: Messages['Lookup'], ctx: ServiceContext): void {
  ctx.rule('PD1');
  ctx.reply({ type: 'LookupReply', invoice, paid: getCountAt(s.stable.paid, invoice - 1) > 0 });
}

function onMark(s: DatabaseState, { invoice, token }: Messages['Mark'], ctx: ServiceContext): void {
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

export const database = defineLayer({
  manualStatus: true,
  messages: DATABASE_MESSAGES,
  sends: { LookupReply: SERVER_MESSAGES.LookupReply, MarkReply: SERVER_MESSAGES.MarkReply },
  initialState: (): DatabaseState => ({
    stable: { maxToken: null, paid: EMPTY_CHUNKED_COUNTS },
    refused: null,
  }),
  onStart: (_s, ctx) => ctx.becomes('open', 'payments.opens'),
  onMessage: { Lookup: onLookup, Mark: onMark },
});
