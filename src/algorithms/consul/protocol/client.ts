/**
 * The Consul client, modeled on hashicorp/consul api/session.go and api/lock.go. The client renews
 * its session at half the TTL and competes for the lock, waiting for the lock to be freed and the
 * lock-delay to pass. The holder learns of a lost lock through its blocking query. Failed renewals
 * make it step down only if the `careful` parameter is on.
 */
import type { Json, Micros, NodeEnv } from '../../../engine/protocol';
import { defineLayer } from '../../../sdk/defineLayer';
import { clearPendingRequest, getNextServer, startClient } from '../../shared/raftStore/client';
import {
  connect,
  hasPendingRequestTo,
  isAwaited,
  onNotLeader,
  onRequestTimeout,
  retryOnNextServer,
  sendRenewal,
  sendRequest,
} from './connection';
import { getFencingToken } from './database';
import { REPLIES, REQUESTS } from './messages';
import { getRenewIntervalUs } from './params';
import type {
  AcquireReply,
  ClientContext,
  ClientState,
  Params,
  QueryReply,
  ReplyContext,
  SessionReply,
} from './types';

function onStart(s: ClientState, ctx: ClientContext): void {
  ctx.rule('CL1');
  startClient(s, ctx);
  sendRequest(s, 'create', 0, ctx);
}

/** The TTL counts from when the request was sent, not from when the reply arrived. */
function getSessionDeadline(sentUs: Micros, { ttlUs }: Params): Micros {
  return sentUs + ttlUs;
}

function onSessionCreateReply(s: ClientState, m: SessionReply, ctx: ReplyContext): void {
  const { awaited } = s;
  const { number } = m;
  if (!ctx.given('CL2', isAwaited(s, number), { number }) || awaited === null) return;
  const { now } = ctx;
  const end = getSessionDeadline(awaited.sentUs, ctx.params);
  if (!ctx.when('CL2', now < end, { now, end })) return;
  clearPendingRequest(s, ctx);
  s.session = m.session;
  s.role = 'standby';
  ctx.becomes('standby', 'session');
  extendSession(s, end, ctx);
  ctx.setTimer('renew', getRenewIntervalUs(ctx.params));
  sendRequest(s, 'acquire', 0, ctx);
}

function extendSession(s: ClientState, end: Micros, ctx: ClientContext): void {
  s.sessionEnd = end;
  ctx.setTimer('sessionEnd', end - ctx.now);
}

function onRenewTimer(s: ClientState, ctx: ClientContext): void {
  if (s.session === null) return;
  if (ctx.when('CL3', s.renewal === null)) sendRenewal(s, ctx);
  else retryOnNextServer(s, ctx);
}

function onSessionRenewReply(s: ClientState, m: SessionReply, ctx: ReplyContext): void {
  const { renewal } = s;
  const { number } = m;
  if (!ctx.given('CL4', renewal?.number === number, { number }) || renewal === null) return;
  if (!ctx.when('CL4', m.done)) {
    if (ctx.when('CL5', reactsToSessionLoss(s, ctx))) endSession(s, 'invalidated', ctx);
    else abandonSession(s, 'unknown', ctx);
    return;
  }
  s.renewal = null;
  ctx.setTimer('renew', getRenewIntervalUs(ctx.params));
  const end = getSessionDeadline(renewal.sentUs, ctx.params);
  if (ctx.now < end) extendSession(s, end, ctx);
}

/**
 * True if the client gives up a session that may have expired. A leader does so only if the
 * `careful` parameter is on. Otherwise the library renews in the background and nothing checks the
 * result.
 */
function reactsToSessionLoss({ lockIndex }: ClientState, ctx: ClientContext): boolean {
  return lockIndex === null || ctx.params.careful;
}

/**
 * Runs before every client step. Returns true if it ended an expired session, in which case the
 * step's handler is skipped.
 */
function endSessionIfExpired(s: ClientState, ctx: ClientContext): boolean {
  const { sessionEnd } = s;
  if (!ctx.given('CL6', sessionEnd !== null, { sessionEnd }) || sessionEnd === null) return false;
  const { now } = ctx;
  if (!ctx.given('CL6', now >= sessionEnd, { now, sessionEnd })) return false;
  if (ctx.when('CL6', reactsToSessionLoss(s, ctx))) {
    endSession(s, 'sessionOver', ctx);
    return true;
  }
  abandonSession(s, 'over', ctx);
  return false;
}

/**
 * The library stops renewing without notifying the application, and no longer tracks the session's
 * deadline.
 */
function abandonSession(s: ClientState, why: 'over' | 'unknown', ctx: ClientContext): void {
  ctx.rule('CL7', { why });
  s.sessionEnd = null;
  s.renewal = null;
  ctx.cancelTimer('renew');
  ctx.cancelTimer('sessionEnd');
}

/**
 * Sets the session timer again in case it fired early. `endSessionIfExpired` handles the actual
 * expiry.
 */
function onSessionEndTimer(s: ClientState, ctx: ClientContext): void {
  if (s.sessionEnd !== null) ctx.setTimer('sessionEnd', s.sessionEnd - ctx.now);
}

/** Discards the session and the lock, and immediately requests a new session. */
function endSession(s: ClientState, why: string, ctx: ClientContext): void {
  clearLock(s, ctx);
  s.session = null;
  s.sessionEnd = null;
  s.renewal = null;
  ctx.cancelTimer('renew');
  ctx.cancelTimer('retry');
  ctx.cancelTimer('sessionEnd');
  s.role = 'outside';
  ctx.becomes('outside', why);
  sendRequest(s, 'create', 0, ctx);
}

function onAcquireReply(s: ClientState, m: AcquireReply, ctx: ReplyContext): void {
  const { number, lockIndex } = m;
  if (!ctx.given('LK1', isAwaited(s, number), { number })) return;
  clearPendingRequest(s, ctx);
  if (!ctx.when('LK1', m.done, { lockIndex })) {
    ctx.rule('LK2');
    sendRequest(s, 'why', 0, ctx);
    return;
  }
  becomeLeader(s, m, ctx);
}

/**
 * Makes the client the leader and starts a blocking query that watches the lock. If the query gets
 * no reply within its wait time, the connection is dead and TCP eventually times out.
 */
function becomeLeader(s: ClientState, m: AcquireReply | QueryReply, ctx: ClientContext): void {
  const { waitUs, tcpUs } = ctx.params;
  ctx.setTimer('connection', waitUs + tcpUs);
  sendRequest(s, 'query', m.modifyIndex, ctx);
  const token = getFencingToken(m, ctx.params);
  if (s.lockIndex !== null && s.token === token) return;
  s.lockIndex = m.lockIndex;
  s.token = token;
  s.role = 'leader';
  ctx.attempt(token);
  ctx.becomes('leader', 'locked');
  ctx.believes(ctx.self, token);
}

/** Called when the client has lost the lock or cannot be sure that it holds it. */
function clearLock(s: ClientState, ctx: ClientContext): void {
  s.lockIndex = null;
  s.token = null;
  ctx.cancelTimer('connection');
  ctx.believes(null, null);
}

/**
 * Gives up leadership. If the session was no longer being renewed, also requests a new session and
 * returns false.
 */
function stepDown(s: ClientState, why: string, ctx: ClientContext): boolean {
  if (s.sessionEnd === null) {
    endSession(s, why, ctx);
    return false;
  }
  clearLock(s, ctx);
  s.role = 'standby';
  ctx.becomes('standby', why);
  return true;
}

/** The server process crashed and its connection closed, so pending requests to it have failed. */
function onClosed(s: ClientState, _m: object, ctx: ReplyContext): void {
  if (!ctx.when('CN3', hasPendingRequestTo(s, ctx.from))) return;
  const next = getNextServer(s, ctx);
  if (s.lockIndex === null) {
    connect(s, next, ctx);
    return;
  }
  s.store = next;
  ctx.rule('LK8', { why: 'closed' });
  handleQueryFailure(s, ctx);
  if (s.renewal !== null) sendRenewal(s, ctx);
}

/** The blocking query's connection has been silent for so long that TCP gives up. */
function onConnectionTimeout(s: ClientState, ctx: ClientContext): void {
  // Only a leader sets this timer, but the user can also fire it on other clients.
  if (s.lockIndex === null) return;
  ctx.rule('LK8', { why: 'silent' });
  handleQueryFailure(s, ctx);
}

/** The lock may be lost, so the leader steps down and reads the key again. */
function handleQueryFailure(s: ClientState, ctx: ClientContext): void {
  if (stepDown(s, 'queryFailed', ctx)) sendRequest(s, 'query', 0, ctx);
}

function onQueryReply(s: ClientState, m: QueryReply, ctx: ReplyContext): void {
  const { awaited } = s;
  const { number, session, holder, lockIndex } = m;
  if (!ctx.given('LK3', isAwaited(s, number), { number }) || awaited === null) return;
  clearPendingRequest(s, ctx);
  const isMine = session !== null && session === s.session;
  if (ctx.when('LK3', isMine, { session, lockIndex })) {
    becomeLeader(s, m, ctx);
    return;
  }
  if (ctx.when('LK6', s.lockIndex !== null) && !stepDown(s, 'lockLost', ctx)) return;
  if (ctx.when('LK4', session !== null, { holder })) {
    // If this node's previous session still holds the lock, there is no leader.
    const isOwnOldSession = holder === ctx.self;
    ctx.believes(
      isOwnOldSession ? null : holder,
      isOwnOldSession ? null : getFencingToken(m, ctx.params),
    );
    sendRequest(s, 'query', m.modifyIndex, ctx);
    return;
  }
  ctx.believes(null, null);
  if (ctx.when('LK5', awaited.what === 'query')) {
    sendRequest(s, 'acquire', 0, ctx);
    return;
  }
  // The lock is free, but the server may still refuse it during the lock-delay. The client polls,
  // because the server does not announce when the delay ends.
  ctx.rule('LK7');
  ctx.setTimer('retry', ctx.params.retryUs);
}

function onRetryTimer(s: ClientState, ctx: ClientContext): void {
  if (s.session === null || s.awaited !== null) return;
  ctx.rule('LK9');
  sendRequest(s, 'query', 0, ctx);
}

/** The client steps down before it sends Release. */
function releaseLock(s: ClientState, ctx: ClientContext): void {
  if (!ctx.when('RL1', s.session !== null && s.lockIndex !== null))
    return ctx.refuse('nothingHeld');
  clearLock(s, ctx);
  s.role = 'standby';
  ctx.becomes('standby', 'released');
  sendRequest(s, 'release', 0, ctx);
}

/**
 * Destroying the holder's session frees the lock and starts the
 * lock-delay.
 */
function destroySession(s: ClientState, ctx: ClientContext): void {
  if (!ctx.when('RL2', s.session !== null)) return ctx.refuse('noSession');
  clearLock(s, ctx);
  s.role = 'standby';
  ctx.becomes('standby', 'released');
  ctx.cancelTimer('retry');
  sendRequest(s, 'destroy', 0, ctx);
}

function onReleaseReply(s: ClientState, m: SessionReply, ctx: ReplyContext): void {
  if (!ctx.when('RL3', isAwaited(s, m.number))) return;
  clearPendingRequest(s, ctx);
  // A session that is no longer being renewed cannot be used to acquire the lock again.
  if (s.sessionEnd === null) endSession(s, 'released', ctx);
  else sendRequest(s, 'why', 0, ctx);
}

function onSessionDestroyReply(s: ClientState, m: SessionReply, ctx: ReplyContext): void {
  if (!ctx.when('RL4', isAwaited(s, m.number))) return;
  endSession(s, 'destroyed', ctx);
}

type Handler = (s: ClientState, ctx: ClientContext) => void;

/** Wraps a message handler so that the client first checks whether its session has expired. */
function checked<M>(handle: (s: ClientState, m: M, ctx: ReplyContext) => void): typeof handle {
  return (s, m, ctx) => {
    if (!endSessionIfExpired(s, ctx)) handle(s, m, ctx);
  };
}

function checkedTimer(handle: Handler): Handler {
  return (s, ctx) => {
    if (!endSessionIfExpired(s, ctx)) handle(s, ctx);
  };
}

function checkedAction(handle: Handler) {
  return (s: ClientState, _args: Json, ctx: ClientContext): void => {
    if (endSessionIfExpired(s, ctx)) ctx.refuse('noSession');
    else handle(s, ctx);
  };
}

export const client = defineLayer({
  manualStatus: true,
  messages: REPLIES,
  sends: REQUESTS,
  connection: { closed: 'Closed', isOpen: hasPendingRequestTo },
  initialState: (env: NodeEnv<Params>): ClientState => ({
    stable: { id: env.self },
    role: 'outside',
    store: null,
    number: 0,
    awaited: null,
    session: null,
    sessionEnd: null,
    renewal: null,
    lockIndex: null,
    token: null,
  }),
  onStart,
  onMessage: {
    SessionCreateReply: checked(onSessionCreateReply),
    SessionRenewReply: checked(onSessionRenewReply),
    SessionDestroyReply: checked(onSessionDestroyReply),
    AcquireReply: checked(onAcquireReply),
    ReleaseReply: checked(onReleaseReply),
    QueryReply: checked(onQueryReply),
    NotLeader: checked(onNotLeader),
    Closed: checked(onClosed),
  },
  onTimer: {
    answer: checkedTimer(onRequestTimeout),
    renew: checkedTimer(onRenewTimer),
    sessionEnd: checkedTimer(onSessionEndTimer),
    retry: checkedTimer(onRetryTimer),
    connection: checkedTimer(onConnectionTimeout),
  },
  failureTimer: 'retry',
  actions: { release: checkedAction(releaseLock), destroy: checkedAction(destroySession) },
});
