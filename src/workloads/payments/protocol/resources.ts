/**
 * The bank, which moves money, and the database, which records paid invoices. Either can enforce
 * fencing by rejecting tokens lower than the highest it has seen. The check and the effect are
 * atomic, and the highest token survives a crash (Burrows 2006, 2.4; Kleppmann 2016).
 */
import type { Part } from '../../../engine/protocol';
import { NONE, countAt, counted } from '../../shared/counts';
import type { Over } from '../../types';
import { TO_BANK, TO_DATABASE, TO_SERVERS } from './schemas';
import type {
  BankContext,
  BankState,
  Charge,
  DatabaseState,
  Lookup,
  Mark,
  PaymentsParams,
  ToBank,
  ToDatabase,
} from './types';

/** True if the token is lower than the highest one seen. An equal token is accepted. */
function isOld(token: number | null, maxToken: number | null): boolean {
  return token !== null && maxToken !== null && token < maxToken;
}

function higher(a: number | null, b: number | null): number | null {
  if (a === null || b === null) return a ?? b;
  return Math.max(a, b);
}

function onCharge(s: BankState, { invoice, token, key }: Charge, ctx: BankContext): void {
  const { fence } = ctx.params.workload;
  const { maxToken, charges } = s.stable;
  // A known idempotency key always gets the saved result, regardless of the sender or its token.
  const count = key === null ? null : countAt(charges, key - 1);
  const isKnown = ctx.when('PB2', count !== null && count > 0, { count });
  const isStale = fence === 'bank' && isOld(token, maxToken);
  if (!isKnown && ctx.when('PB1', isStale, { fence, token, maxToken })) {
    s.refused = token;
    s.refusals += 1;
    ctx.reply({ type: 'ChargeReply', invoice, done: false });
    return;
  }
  if (!isKnown) ctx.rule('PB3');
  s.stable = {
    maxToken: higher(maxToken, token),
    charges: isKnown ? charges : counted(charges, invoice - 1),
  };
  ctx.persist();
  ctx.reply({ type: 'ChargeReply', invoice, done: true });
}

export const bankPart: Part<BankState, ToBank, never, Over<PaymentsParams>> = {
  plain: true,
  messages: TO_BANK,
  sends: { ChargeReply: TO_SERVERS.ChargeReply },
  timers: [],
  suspect: '',
  init: () => ({ stable: { maxToken: null, charges: NONE }, refused: null, refusals: 0 }),
  copyState: (s) => ({ ...s, stable: { ...s.stable } }),
  onStart: (_, ctx) => ctx.becomes('open', 'payments.opens'),
  onRestart: (_, ctx) => ctx.becomes('open', 'payments.opens'),
  on: { Charge: onCharge },
  timeouts: {},
};

function onLookup(s: DatabaseState, { invoice }: Lookup, ctx: BankContext): void {
  ctx.rule('PD1');
  ctx.reply({ type: 'LookupReply', invoice, paid: countAt(s.stable.paid, invoice - 1) > 0 });
}

function onMark(s: DatabaseState, { invoice, token }: Mark, ctx: BankContext): void {
  const { maxToken, paid } = s.stable;
  const { fence } = ctx.params.workload;
  const isStale = fence === 'database' && isOld(token, maxToken);
  if (ctx.when('PD2', isStale, { fence, token, maxToken })) {
    s.refused = token;
    ctx.reply({ type: 'MarkReply', invoice, done: false });
    return;
  }
  ctx.rule('PD3');
  s.stable = { maxToken: higher(maxToken, token), paid: counted(paid, invoice - 1) };
  ctx.persist();
  ctx.reply({ type: 'MarkReply', invoice, done: true });
}

export const databasePart: Part<DatabaseState, ToDatabase, never, Over<PaymentsParams>> = {
  plain: true,
  messages: TO_DATABASE,
  sends: { LookupReply: TO_SERVERS.LookupReply, MarkReply: TO_SERVERS.MarkReply },
  timers: [],
  suspect: '',
  init: () => ({ stable: { maxToken: null, paid: NONE }, refused: null }),
  copyState: (s) => ({ ...s, stable: { ...s.stable } }),
  onStart: (_, ctx) => ctx.becomes('open', 'payments.opens'),
  onRestart: (_, ctx) => ctx.becomes('open', 'payments.opens'),
  on: { Lookup: onLookup, Mark: onMark },
  timeouts: {},
};
