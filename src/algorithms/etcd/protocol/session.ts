/** What the client's lease and election handlers share: sending requests and ending a session. */
import type { MessageOf } from '../../../engine/protocol';
import { clearPendingRequest } from '../../shared/raftStore/client';
import type {
  ClientContext,
  ClientState,
  PendingRequest,
  ReplyContext,
  Requests,
  RevokeReply,
} from './types';

/**
 * Records a new pending request, starts its timeout and returns its number. The caller sends the
 * message.
 */
export function beginRequest(
  s: ClientState,
  what: PendingRequest['what'],
  ctx: ClientContext,
): number {
  s.number += 1;
  s.awaited = { number: s.number, sentUs: ctx.now, what };
  ctx.setTimer('answer', ctx.params.answerUs);
  return s.number;
}

export function send(s: ClientState, message: MessageOf<Requests>, ctx: ClientContext): void {
  if (s.store !== null) ctx.send(s.store, message);
}

export function requestLease(s: ClientState, ctx: ClientContext): void {
  const number = beginRequest(s, 'grant', ctx);
  send(s, { type: 'LeaseGrant', number, ttl: ctx.params.ttlUs }, ctx);
}

/** True if a reply with this kind and number answers the pending request. */
export function isAwaited(s: ClientState, what: PendingRequest['what'], number: number): boolean {
  return s.awaited !== null && s.awaited.what === what && s.awaited.number === number;
}

function stopRenewing(s: ClientState, ctx: ClientContext): void {
  s.leaseEnd = null;
  s.isRenewing = false;
  ctx.cancelTimer('renew');
  ctx.cancelTimer('leaseEnd');
}

/**
 * Ends the session as the Go library does: it stops renewing the lease and closes the `Done()`
 * channel. The application notices only if the `careful` parameter is on.
 */
export function markSessionDone(s: ClientState, why: string, ctx: ClientContext): void {
  if (ctx.when('DO1', ctx.params.careful)) {
    replaceSession(s, why, ctx);
    return;
  }
  ctx.rule('DO2');
  stopRenewing(s, ctx);
  s.isDone = true;
}

/** Discards the lease and the election state, and immediately starts a new session. */
export function replaceSession(s: ClientState, why: string, ctx: ClientContext): void {
  stopRenewing(s, ctx);
  s.lease = null;
  s.isDone = false;
  clearPendingRequest(s, ctx);
  s.rev = null;
  s.before = null;
  s.wanted = null;
  s.observed = null;
  ctx.believes(null, null);
  s.role = 'outside';
  ctx.becomes('outside', why);
  requestLease(s, ctx);
}

export function closeSession(s: ClientState, ctx: ClientContext): void {
  if (s.lease === null) return;
  const number = beginRequest(s, 'close', ctx);
  send(s, { type: 'LeaseRevoke', number, lease: s.lease }, ctx);
}

/** The lease and its key are gone, so the client starts a new session. */
export function onRevokeReply(s: ClientState, m: RevokeReply, ctx: ReplyContext): void {
  if (!isAwaited(s, 'close', m.number)) return;
  ctx.rule('DO3');
  replaceSession(s, 'closed', ctx);
}

/** Stops leading or waiting. This must happen before the server is notified. */
export function withdraw(s: ClientState, why: string, ctx: ClientContext): void {
  const wasLeader = s.role === 'leader';
  s.role = 'campaigning';
  s.before = null;
  ctx.becomes('campaigning', why);
  if (wasLeader) ctx.believes(null, null);
}
