/**
 * Helpers shared by the etcd client and election handlers: tracking the pending request and ending
 * a session.
 */
import type { Awaited, ClientContext, ClientMessages, ClientState, EtcdMessages } from './types';

type Asking = Exclude<
  {
    [K in keyof EtcdMessages & string]: { readonly type: K } & EtcdMessages[K];
  }[keyof EtcdMessages & string],
  { readonly type: keyof ClientMessages }
>;

/**
 * Records a new pending request, starts its timeout and returns its number. The caller sends the
 * message.
 */
export function ask(s: ClientState, what: Awaited['what'], ctx: ClientContext): number {
  s.number += 1;
  s.awaited = { number: s.number, sentUs: ctx.now, what };
  ctx.setTimer('answer', ctx.params.answerUs);
  return s.number;
}

export function tellStore(s: ClientState, message: Asking, ctx: ClientContext): void {
  if (s.store !== null) ctx.send(s.store, message);
}

export function askLease(s: ClientState, ctx: ClientContext): void {
  const number = ask(s, 'grant', ctx);
  tellStore(s, { type: 'LeaseGrant', number, ttl: ctx.params.ttlUs }, ctx);
}

/** True if a reply with this kind and number answers the pending request. */
export function isAwaited(s: ClientState, what: Awaited['what'], number: number): boolean {
  return s.awaited !== null && s.awaited.what === what && s.awaited.number === number;
}

export function answered(s: ClientState, ctx: ClientContext): void {
  s.awaited = null;
  ctx.cancelTimer('answer');
}

export function dropElection(s: ClientState, ctx: ClientContext): void {
  answered(s, ctx);
  s.rev = null;
  s.before = null;
  s.wanted = null;
  s.observed = null;
  ctx.believes(null, null);
}

function stopRenewing(s: ClientState, ctx: ClientContext): void {
  s.leaseEnd = null;
  s.isRenewing = false;
  ctx.cancelTimer('renew');
  ctx.cancelTimer('leaseEnd');
}

/**
 * The library stops renewing and closes `Done()`. The application reacts only if `careful` is on.
 */
export function doneWith(s: ClientState, why: string, ctx: ClientContext): void {
  if (ctx.when('DO1', ctx.params.careful)) {
    endSession(s, why, ctx);
    return;
  }
  ctx.rule('DO2');
  stopRenewing(s, ctx);
  s.isDone = true;
}

/** Discards the lease and the election state, and immediately starts a new session. */
export function endSession(s: ClientState, why: string, ctx: ClientContext): void {
  stopRenewing(s, ctx);
  s.lease = null;
  s.isDone = false;
  dropElection(s, ctx);
  s.role = 'outside';
  ctx.becomes('outside', why);
  askLease(s, ctx);
}
