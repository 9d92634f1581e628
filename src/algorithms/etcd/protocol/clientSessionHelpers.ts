/**
 * Helpers shared by the etcd client and election handlers: tracking the pending request and ending
 * a session.
 */
import type {
  PendingEtcdRequest,
  EtcdClientContext,
  EtcdClientMessages,
  EtcdClientState,
  EtcdMessages,
} from './types';

type ClientRequest = Exclude<
  {
    [K in keyof EtcdMessages & string]: { readonly type: K } & EtcdMessages[K];
  }[keyof EtcdMessages & string],
  { readonly type: keyof EtcdClientMessages }
>;

/**
 * Records a new pending request, starts its timeout and returns its number. The caller sends the
 * message.
 */
export function beginRequest(
  s: EtcdClientState,
  what: PendingEtcdRequest['what'],
  ctx: EtcdClientContext,
): number {
  s.number += 1;
  s.awaited = { number: s.number, sentUs: ctx.now, what };
  ctx.setTimer('answer', ctx.params.answerUs);
  return s.number;
}

export function sendToEtcdServer(
  s: EtcdClientState,
  message: ClientRequest,
  ctx: EtcdClientContext,
): void {
  if (s.store !== null) ctx.send(s.store, message);
}

export function requestEtcdLease(s: EtcdClientState, ctx: EtcdClientContext): void {
  const number = beginRequest(s, 'grant', ctx);
  sendToEtcdServer(s, { type: 'LeaseGrant', number, ttl: ctx.params.ttlUs }, ctx);
}

/** True if a reply with this kind and number answers the pending request. */
export function isPendingRequest(
  s: EtcdClientState,
  what: PendingEtcdRequest['what'],
  number: number,
): boolean {
  return s.awaited !== null && s.awaited.what === what && s.awaited.number === number;
}

export function clearPendingRequest(s: EtcdClientState, ctx: EtcdClientContext): void {
  s.awaited = null;
  ctx.cancelTimer('answer');
}

export function clearEtcdElectionState(s: EtcdClientState, ctx: EtcdClientContext): void {
  clearPendingRequest(s, ctx);
  s.rev = null;
  s.before = null;
  s.wanted = null;
  s.observed = null;
  ctx.believes(null, null);
}

function stopRenewing(s: EtcdClientState, ctx: EtcdClientContext): void {
  s.leaseEnd = null;
  s.isRenewing = false;
  ctx.cancelTimer('renew');
  ctx.cancelTimer('leaseEnd');
}

/**
 * Ends the session as the Go library does: it stops renewing the lease and closes the `Done()`
 * channel. The application notices only if the `careful` parameter is on.
 */
export function markSessionDone(s: EtcdClientState, why: string, ctx: EtcdClientContext): void {
  if (ctx.when('DO1', ctx.params.careful)) {
    replaceEtcdSession(s, why, ctx);
    return;
  }
  ctx.rule('DO2');
  stopRenewing(s, ctx);
  s.isDone = true;
}

/** Discards the lease and the election state, and immediately starts a new session. */
export function replaceEtcdSession(s: EtcdClientState, why: string, ctx: EtcdClientContext): void {
  stopRenewing(s, ctx);
  s.lease = null;
  s.isDone = false;
  clearEtcdElectionState(s, ctx);
  s.role = 'outside';
  ctx.becomes('outside', why);
  requestEtcdLease(s, ctx);
}
