/**
 * Helpers shared by the etcd client and election handlers: tracking the pending request and ending
 * a session.
 */
import type {
  PendingRequest,
  ClientHandlerContext,
  ClientMessages,
  EtcdClientState,
  EtcdMessages,
} from './types';

type ClientRequest = Exclude<
  {
    [K in keyof EtcdMessages & string]: { readonly type: K } & EtcdMessages[K];
  }[keyof EtcdMessages & string],
  { readonly type: keyof ClientMessages }
>;

/**
 * Records a new pending request, starts its timeout and returns its number. The caller sends the
 * message.
 */
export function beginRequest(
  s: EtcdClientState,
  what: PendingRequest['what'],
  ctx: ClientHandlerContext,
): number {
  s.number += 1;
  s.awaited = { number: s.number, sentUs: ctx.now, what };
  ctx.setTimer('answer', ctx.params.answerUs);
  return s.number;
}

export function sendToServer(
  s: EtcdClientState,
  message: ClientRequest,
  ctx: ClientHandlerContext,
): void {
  if (s.store !== null) ctx.send(s.store, message);
}

export function requestLease(s: EtcdClientState, ctx: ClientHandlerContext): void {
  const number = beginRequest(s, 'grant', ctx);
  sendToServer(s, { type: 'LeaseGrant', number, ttl: ctx.params.ttlUs }, ctx);
}

/** True if a reply with this kind and number answers the pending request. */
export function isPendingRequest(
  s: EtcdClientState,
  what: PendingRequest['what'],
  number: number,
): boolean {
  return s.awaited !== null && s.awaited.what === what && s.awaited.number === number;
}

export function clearPendingRequest(s: EtcdClientState, ctx: ClientHandlerContext): void {
  s.awaited = null;
  ctx.cancelTimer('answer');
}

export function clearElectionState(s: EtcdClientState, ctx: ClientHandlerContext): void {
  clearPendingRequest(s, ctx);
  s.rev = null;
  s.before = null;
  s.wanted = null;
  s.observed = null;
  ctx.believes(null, null);
}

function stopRenewing(s: EtcdClientState, ctx: ClientHandlerContext): void {
  s.leaseEnd = null;
  s.isRenewing = false;
  ctx.cancelTimer('renew');
  ctx.cancelTimer('leaseEnd');
}

/**
 * Ends the session as the Go library does: it stops renewing the lease and closes the `Done()`
 * channel. The application notices only if the `careful` parameter is on.
 */
export function markSessionDone(s: EtcdClientState, why: string, ctx: ClientHandlerContext): void {
  if (ctx.when('DO1', ctx.params.careful)) {
    endSession(s, why, ctx);
    return;
  }
  ctx.rule('DO2');
  stopRenewing(s, ctx);
  s.isDone = true;
}

/** Discards the lease and the election state, and immediately starts a new session. */
export function endSession(s: EtcdClientState, why: string, ctx: ClientHandlerContext): void {
  stopRenewing(s, ctx);
  s.lease = null;
  s.isDone = false;
  clearElectionState(s, ctx);
  s.role = 'outside';
  ctx.becomes('outside', why);
  requestLease(s, ctx);
}
