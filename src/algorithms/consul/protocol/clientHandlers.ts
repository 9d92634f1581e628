/**
 * The Consul client, modeled on hashicorp/consul api/session.go and api/lock.go. The client renews
 * its session at half the TTL and competes for the lock, waiting for the lock to be freed and the
 * lock-delay to pass. The holder learns of a lost lock through its blocking query. Failed renewals
 * make it step down only if the `careful` parameter is on.
 */
import type { NodeId, Micros } from '../../../engine/protocol';
import type {
  AcquireLockReply,
  PendingConsulRequest,
  ConsulClientContext,
  ConsulClientMessageContext,
  ConsulClientState,
  ConsulParams,
  NotLeaderReply,
  LockQueryReply,
  SessionReply,
} from './types';

/** Request numbers start at a random offset, so that replies from before a restart do not match. */
export function onConsulClientStart(s: ConsulClientState, ctx: ConsulClientContext): void {
  ctx.rule('CL1');
  s.number = ctx.random.between(0, 999) * 1000;
  s.store = ctx.of('replica')[0] ?? null;
  ctx.becomes('outside', 'started');
  sendRequest(s, 'create', 0, ctx);
}

/** Sends a request. If it times out, it is resent to the next server. */
function sendRequest(
  s: ConsulClientState,
  what: PendingConsulRequest['what'],
  index: number,
  ctx: ConsulClientContext,
): void {
  const { store, session } = s;
  s.number += 1;
  const { number } = s;
  s.awaited = { number, sentUs: ctx.now, what, index };
  const { answerUs, waitUs, ttlUs, behavior } = ctx.params;
  ctx.setTimer('answer', index > 0 ? waitUs + answerUs : answerUs);
  if (store === null) return;
  if (what === 'create') {
    ctx.send(store, { type: 'SessionCreate', number, ttl: ttlUs, behavior });
    return;
  }
  if (what === 'query' || what === 'why') {
    ctx.send(store, { type: 'Query', number, index, wait: waitUs });
    return;
  }
  if (session === null) return;
  const types = { acquire: 'Acquire', release: 'Release', destroy: 'SessionDestroy' } as const;
  ctx.send(store, { type: types[what], number, session });
}

/** True if `number` identifies the pending request. */
function isAwaited({ awaited }: ConsulClientState, number: number): boolean {
  return awaited !== null && awaited.number === number;
}

function clearPendingRequest(s: ConsulClientState, ctx: ConsulClientContext): void {
  s.awaited = null;
  ctx.cancelTimer('answer');
}

/** The server did not reply in time. It may be down, partitioned or unable to commit. */
export function onConsulRequestTimeout(s: ConsulClientState, ctx: ConsulClientContext): void {
  if (s.awaited !== null) retryOnNextServer(s, ctx);
}

/**
 * Resends the pending request to the next server. A blocking query is resent as a non-blocking
 * query, because it may have missed a change.
 */
function retryOnNextServer(s: ConsulClientState, ctx: ConsulClientContext): void {
  ctx.rule('CN1');
  if (s.awaited !== null) s.awaited = { ...s.awaited, index: 0 };
  connect(s, getNextServer(s, ctx), ctx);
  // A leader retries its query less often, because the real client keeps the query open and TCP
  // retransmits it with backoff.
  const { answerUs, retryUs } = ctx.params;
  if (s.lockIndex !== null) ctx.setTimer('answer', Math.max(answerUs, retryUs));
}

function getNextServer(s: ConsulClientState, ctx: ConsulClientContext): NodeId | null {
  const servers = ctx.of('replica');
  return servers[(servers.indexOf(s.store ?? '') + 1) % servers.length] ?? null;
}

/** True if a request or renewal sent to this server is still unanswered. */
export function hasPendingRequestTo(
  { store, awaited, renewal }: ConsulClientState,
  server: NodeId,
): boolean {
  return store === server && (awaited !== null || renewal !== null);
}

/** The server process crashed and its connection closed, so pending requests to it have failed. */
export function onConnectionClosed(
  s: ConsulClientState,
  _m: object,
  ctx: ConsulClientMessageContext,
): void {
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

/** Switches to another server and resends the pending request and renewal. */
function connect(s: ConsulClientState, to: NodeId | null, ctx: ConsulClientContext): void {
  s.store = to;
  if (s.awaited !== null) sendRequest(s, s.awaited.what, s.awaited.index, ctx);
  if (s.renewal !== null) sendRenewal(s, ctx);
}

/** True if the NotLeader reply answers a pending request and names a different server. */
function shouldFollowRedirect(s: ConsulClientState, m: NotLeaderReply, from: NodeId): boolean {
  const isMine = isAwaited(s, m.number) || s.renewal?.number === m.number;
  return isMine && from === s.store && m.leader !== null && m.leader !== from;
}

export function onNotLeaderReply(
  s: ConsulClientState,
  m: NotLeaderReply,
  ctx: ConsulClientMessageContext,
): void {
  const { leader } = m;
  if (ctx.when('CN2', shouldFollowRedirect(s, m, ctx.from), { leader })) {
    connect(s, leader, ctx);
    return;
  }
  // A server that knows no leader drops the query, so retry after the normal request timeout.
  if (isAwaited(s, m.number) && leader === null) ctx.setTimer('answer', ctx.params.answerUs);
}

/** The TTL counts from when the request was sent, not from when the reply arrived. */
function getSessionDeadline(sentUs: Micros, { ttlUs }: ConsulParams): Micros {
  return sentUs + ttlUs;
}

export function onSessionCreateReply(
  s: ConsulClientState,
  m: SessionReply,
  ctx: ConsulClientMessageContext,
): void {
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

function getRenewIntervalUs({ ttlUs }: ConsulParams): Micros {
  return Math.max(1, Math.floor(ttlUs / 2));
}

function extendSession(s: ConsulClientState, end: Micros, ctx: ConsulClientContext): void {
  s.sessionEnd = end;
  ctx.setTimer('sessionEnd', end - ctx.now);
}

export function onSessionRenewTimer(s: ConsulClientState, ctx: ConsulClientContext): void {
  if (s.session === null) return;
  if (ctx.when('CL3', s.renewal === null)) sendRenewal(s, ctx);
  else retryOnNextServer(s, ctx);
}

function sendRenewal(s: ConsulClientState, ctx: ConsulClientContext): void {
  if (s.session === null || s.store === null) return;
  s.number += 1;
  s.renewal = { number: s.number, sentUs: ctx.now };
  ctx.setTimer('renew', ctx.params.answerUs);
  ctx.send(s.store, { type: 'SessionRenew', number: s.number, session: s.session });
}

export function onSessionRenewReply(
  s: ConsulClientState,
  m: SessionReply,
  ctx: ConsulClientMessageContext,
): void {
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
function reactsToSessionLoss({ lockIndex }: ConsulClientState, ctx: ConsulClientContext): boolean {
  return lockIndex === null || ctx.params.careful;
}

/**
 * Runs before every client step. Returns true if it ended an expired session, in which case the
 * step's handler is skipped.
 */
export function endSessionIfExpired(s: ConsulClientState, ctx: ConsulClientContext): boolean {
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
function abandonSession(
  s: ConsulClientState,
  why: 'over' | 'unknown',
  ctx: ConsulClientContext,
): void {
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
export function onSessionEndTimer(s: ConsulClientState, ctx: ConsulClientContext): void {
  if (s.sessionEnd !== null) ctx.setTimer('sessionEnd', s.sessionEnd - ctx.now);
}

/** Discards the session and the lock, and immediately requests a new session. */
function endSession(s: ConsulClientState, why: string, ctx: ConsulClientContext): void {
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

/**
 * Returns the fencing token, which is normally the key's LockIndex. If an ended session deletes the
 * key, the LockIndex resets, so the index at which the lock was acquired is used instead.
 */
export function getFencingToken(
  m: { readonly lockIndex: number; readonly lockedAt: number },
  { behavior }: ConsulParams,
): number {
  return behavior === 'delete' ? m.lockedAt : m.lockIndex;
}

export function onAcquireLockReply(
  s: ConsulClientState,
  m: AcquireLockReply,
  ctx: ConsulClientMessageContext,
): void {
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
function becomeLeader(
  s: ConsulClientState,
  m: AcquireLockReply | LockQueryReply,
  ctx: ConsulClientContext,
): void {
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
function clearLock(s: ConsulClientState, ctx: ConsulClientContext): void {
  s.lockIndex = null;
  s.token = null;
  ctx.cancelTimer('connection');
  ctx.believes(null, null);
}

/**
 * Gives up leadership. If the session was no longer being renewed, also requests a new session and
 * returns false.
 */
function stepDown(s: ConsulClientState, why: string, ctx: ConsulClientContext): boolean {
  if (s.sessionEnd === null) {
    endSession(s, why, ctx);
    return false;
  }
  clearLock(s, ctx);
  s.role = 'standby';
  ctx.becomes('standby', why);
  return true;
}

/** The blocking query's connection has been silent for so long that TCP gives up. */
export function onConnectionTimeout(s: ConsulClientState, ctx: ConsulClientContext): void {
  if (s.lockIndex === null) return; // Only a leader reaches this line. The user can also fire this timer on other clients, which return early above.
  ctx.rule('LK8', { why: 'silent' });
  handleQueryFailure(s, ctx);
}

/** The lock may be lost, so the leader steps down and reads the key again. */
function handleQueryFailure(s: ConsulClientState, ctx: ConsulClientContext): void {
  if (stepDown(s, 'queryFailed', ctx)) sendRequest(s, 'query', 0, ctx);
}

export function onLockQueryReply(
  s: ConsulClientState,
  m: LockQueryReply,
  ctx: ConsulClientMessageContext,
): void {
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

export function onLockRetryTimer(s: ConsulClientState, ctx: ConsulClientContext): void {
  if (s.session === null || s.awaited !== null) return;
  ctx.rule('LK9');
  sendRequest(s, 'query', 0, ctx);
}

/** Handles the release action. The client steps down before it sends Release. */
export function releaseConsulLock(
  s: ConsulClientState,
  _args: unknown,
  ctx: ConsulClientContext,
): void {
  if (!ctx.when('RL1', s.session !== null && s.lockIndex !== null))
    return ctx.refuse('nothingHeld');
  clearLock(s, ctx);
  s.role = 'standby';
  ctx.becomes('standby', 'released');
  sendRequest(s, 'release', 0, ctx);
}

/**
 * Handles the destroy action. Destroying the holder's session frees the lock and starts the
 * lock-delay.
 */
export function destroySession(
  s: ConsulClientState,
  _args: unknown,
  ctx: ConsulClientContext,
): void {
  if (!ctx.when('RL2', s.session !== null)) return ctx.refuse('noSession');
  clearLock(s, ctx);
  s.role = 'standby';
  ctx.becomes('standby', 'released');
  ctx.cancelTimer('retry');
  sendRequest(s, 'destroy', 0, ctx);
}

export function onReleaseLockReply(
  s: ConsulClientState,
  m: SessionReply,
  ctx: ConsulClientMessageContext,
): void {
  if (!ctx.when('RL3', isAwaited(s, m.number))) return;
  clearPendingRequest(s, ctx);
  // A session that is no longer being renewed cannot be used to acquire the lock again.
  if (s.sessionEnd === null) endSession(s, 'released', ctx);
  else sendRequest(s, 'why', 0, ctx);
}

export function onSessionDestroyReply(
  s: ConsulClientState,
  m: SessionReply,
  ctx: ConsulClientMessageContext,
): void {
  if (!ctx.when('RL4', isAwaited(s, m.number))) return;
  endSession(s, 'destroyed', ctx);
}
