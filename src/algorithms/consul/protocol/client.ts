/**
 * A client: a session renewed at half its TTL, and the loop of Consul's own lock library: try to get the lock,
 * wait for it to be free, wait out the lock-delay. Who holds it hears of its loss by a blocking query, and by
 * nothing else: renewals that fail stop it only where the program is `careful`. Sources: hashicorp/consul
 * api/session.go, api/lock.go.
 */
import type { NodeId, Micros } from '../../../engine/protocol';
import type {
  AcquireReply,
  Awaited,
  ClientContext,
  ClientMessageContext,
  ClientState,
  ConsulParams,
  NotLeader,
  QueryReply,
  SessionReply,
} from './types';

/** A program starts. Its numbers begin somewhere, so that no answer to an earlier life fits. */
export function onClientStart(s: ClientState, ctx: ClientContext): void {
  ctx.rule('CL1');
  s.number = ctx.random.between(0, 999) * 1000;
  s.store = ctx.of('replica')[0] ?? null;
  ctx.becomes('outside', 'started');
  ask(s, 'create', 0, ctx);
}

// ----------------------------------------------------------------------------------- requests

/** Sends a request, which is sent again, elsewhere, if it is not answered. */
function ask(s: ClientState, what: Awaited['what'], index: number, ctx: ClientContext): void {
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

/** True for the answer to what it asked last. */
function isAwaited({ awaited }: ClientState, number: number): boolean {
  return awaited !== null && awaited.number === number;
}

function answered(s: ClientState, ctx: ClientContext): void {
  s.awaited = null;
  ctx.cancelTimer('answer');
}

/** No answer in time: whoever was asked may be down, cut off, or not able to commit. */
export function onAnswer(s: ClientState, ctx: ClientContext): void {
  if (s.awaited !== null) askNext(s, ctx);
}

/** What waited for a change may have missed it, so it asks how things stand. */
function askNext(s: ClientState, ctx: ClientContext): void {
  ctx.rule('CN1');
  if (s.awaited !== null) s.awaited = { ...s.awaited, index: 0 };
  connect(s, nextOf(s, ctx), ctx);
  // The query of a leader stays open meanwhile: it is TCP that sends it again, and ever more rarely.
  const { answerUs, retryUs } = ctx.params;
  if (s.lockIndex !== null) ctx.setTimer('answer', Math.max(answerUs, retryUs));
}

function nextOf(s: ClientState, ctx: ClientContext): NodeId | null {
  const servers = ctx.of('replica');
  return servers[(servers.indexOf(s.store ?? '') + 1) % servers.length] ?? null;
}

/** True if something was asked of this server that is not answered yet. */
export function waitsFor({ store, awaited, renewal }: ClientState, server: NodeId): boolean {
  return store === server && (awaited !== null || renewal !== null);
}

/** The process of a server ended, and with it the connection: what was asked there has failed. */
export function onClosed(s: ClientState, _m: object, ctx: ClientMessageContext): void {
  if (!ctx.when('CN3', waitsFor(s, ctx.from))) return;
  const next = nextOf(s, ctx);
  if (s.lockIndex === null) {
    connect(s, next, ctx);
    return;
  }
  s.store = next;
  ctx.rule('LK8', { why: 'closed' });
  queryFailed(s, ctx);
  if (s.renewal !== null) renew(s, ctx);
}

/** What is under way is asked anew there. */
function connect(s: ClientState, to: NodeId | null, ctx: ClientContext): void {
  s.store = to;
  if (s.awaited !== null) ask(s, s.awaited.what, s.awaited.index, ctx);
  if (s.renewal !== null) renew(s, ctx);
}

/** True if it is worth following: it is said of what it asked, and names another server. */
function isSentOn(s: ClientState, m: NotLeader, from: NodeId): boolean {
  const isMine = isAwaited(s, m.number) || s.renewal?.number === m.number;
  return isMine && from === s.store && m.leader !== null && m.leader !== from;
}

export function onNotLeader(s: ClientState, m: NotLeader, ctx: ClientMessageContext): void {
  const { leader } = m;
  if (ctx.when('CN2', isSentOn(s, m, ctx.from), { leader })) {
    connect(s, leader, ctx);
    return;
  }
  // A server that knows of no leader lets go of a query: it is asked again soon.
  if (isAwaited(s, m.number) && leader === null) ctx.setTimer('answer', ctx.params.answerUs);
}

// ------------------------------------------------------------------------------- the session

/** Until when a session may be trusted: counted from before the request was sent. */
function trustedUntil(sentUs: Micros, { ttlUs }: ConsulParams): Micros {
  return sentUs + ttlUs;
}

export function onSessionCreateReply(
  s: ClientState,
  m: SessionReply,
  ctx: ClientMessageContext,
): void {
  const { awaited } = s;
  const { number } = m;
  if (!ctx.given('CL2', isAwaited(s, number), { number }) || awaited === null) return;
  const { now } = ctx;
  const end = trustedUntil(awaited.sentUs, ctx.params);
  if (!ctx.when('CL2', now < end, { now, end })) return;
  answered(s, ctx);
  s.session = m.session;
  s.role = 'standby';
  ctx.becomes('standby', 'session');
  extend(s, end, ctx);
  ctx.setTimer('renew', half(ctx.params));
  ask(s, 'acquire', 0, ctx);
}

function half({ ttlUs }: ConsulParams): Micros {
  return Math.max(1, Math.floor(ttlUs / 2));
}

function extend(s: ClientState, end: Micros, ctx: ClientContext): void {
  s.sessionEnd = end;
  ctx.setTimer('sessionEnd', end - ctx.now);
}

export function onRenew(s: ClientState, ctx: ClientContext): void {
  if (s.session === null) return;
  if (ctx.when('CL3', s.renewal === null)) renew(s, ctx);
  else askNext(s, ctx);
}

function renew(s: ClientState, ctx: ClientContext): void {
  if (s.session === null || s.store === null) return;
  s.number += 1;
  s.renewal = { number: s.number, sentUs: ctx.now };
  ctx.setTimer('renew', ctx.params.answerUs);
  ctx.send(s.store, { type: 'SessionRenew', number: s.number, session: s.session });
}

export function onSessionRenewReply(
  s: ClientState,
  m: SessionReply,
  ctx: ClientMessageContext,
): void {
  const { renewal } = s;
  const { number } = m;
  if (!ctx.given('CL4', renewal?.number === number, { number }) || renewal === null) return;
  if (!ctx.when('CL4', m.done)) {
    if (ctx.when('CL5', mindsSession(s, ctx))) endSession(s, 'invalidated', ctx);
    else abandonSession(s, 'unknown', ctx);
    return;
  }
  s.renewal = null;
  ctx.setTimer('renew', half(ctx.params));
  const end = trustedUntil(renewal.sentUs, ctx.params);
  if (ctx.now < end) extend(s, end, ctx);
}

/**
 * True if it draws a consequence from a session that may be over. Who leads with the library alone does not:
 * its renewals go on by themselves, and nobody reads what they come to.
 */
function mindsSession({ lockIndex }: ClientState, ctx: ClientContext): boolean {
  return lockIndex === null || ctx.params.careful;
}

/**
 * Before every step: a session that may be over counts for nothing, if anybody minds. True: nothing else is
 * done then.
 */
export function stopIfOver(s: ClientState, ctx: ClientContext): boolean {
  const { sessionEnd } = s;
  if (!ctx.given('CL6', sessionEnd !== null, { sessionEnd }) || sessionEnd === null) return false;
  const { now } = ctx;
  if (!ctx.given('CL6', now >= sessionEnd, { now, sessionEnd })) return false;
  if (ctx.when('CL6', mindsSession(s, ctx))) {
    endSession(s, 'sessionOver', ctx);
    return true;
  }
  abandonSession(s, 'over', ctx);
  return false;
}

/** The library stops renewing, and tells nobody: its session has no end any more that it knows of. */
function abandonSession(s: ClientState, why: 'over' | 'unknown', ctx: ClientContext): void {
  ctx.rule('CL7', { why });
  s.sessionEnd = null;
  s.renewal = null;
  ctx.cancelTimer('renew');
  ctx.cancelTimer('sessionEnd');
}

/** All is done before the step: see `stopIfOver`. Made to ring early, it is set again. */
export function onSessionEnd(s: ClientState, ctx: ClientContext): void {
  if (s.sessionEnd !== null) ctx.setTimer('sessionEnd', s.sessionEnd - ctx.now);
}

/** Nothing of the session counts any more. A new one is asked for at once. */
function endSession(s: ClientState, why: string, ctx: ClientContext): void {
  lose(s, ctx);
  s.session = null;
  s.sessionEnd = null;
  s.renewal = null;
  ctx.cancelTimer('renew');
  ctx.cancelTimer('retry');
  ctx.cancelTimer('sessionEnd');
  s.role = 'outside';
  ctx.becomes('outside', why);
  ask(s, 'create', 0, ctx);
}

// ---------------------------------------------------------------------------------- the lock

/** The number that goes with all that a holder does. A key that is deleted counts its locks anew. */
export function tokenOf(
  m: { readonly lockIndex: number; readonly lockedAt: number },
  { behavior }: ConsulParams,
): number {
  return behavior === 'delete' ? m.lockedAt : m.lockIndex;
}

export function onAcquireReply(s: ClientState, m: AcquireReply, ctx: ClientMessageContext): void {
  const { number, lockIndex } = m;
  if (!ctx.given('LK1', isAwaited(s, number), { number })) return;
  answered(s, ctx);
  if (!ctx.when('LK1', m.done, { lockIndex })) {
    ctx.rule('LK2');
    ask(s, 'why', 0, ctx);
    return;
  }
  lead(s, m, ctx);
}

/**
 * It has the lock, and asks to be told of a change. If no answer comes after the longest wait either, the
 * connection is dead, and TCP gives it up some time later.
 */
function lead(s: ClientState, m: AcquireReply | QueryReply, ctx: ClientContext): void {
  const { waitUs, tcpUs } = ctx.params;
  ctx.setTimer('connection', waitUs + tcpUs);
  ask(s, 'query', m.modifyIndex, ctx);
  const token = tokenOf(m, ctx.params);
  if (s.lockIndex !== null && s.token === token) return;
  s.lockIndex = m.lockIndex;
  s.token = token;
  s.role = 'leader';
  ctx.attempt(token);
  ctx.becomes('leader', 'locked');
  ctx.believes(ctx.self, token);
}

/** It holds the lock no more, or does not know. */
function lose(s: ClientState, ctx: ClientContext): void {
  s.lockIndex = null;
  s.token = null;
  ctx.cancelTimer('connection');
  ctx.believes(null, null);
}

/** Leads no more. False: nobody renews its session either, so it needs another. */
function stepDown(s: ClientState, why: string, ctx: ClientContext): boolean {
  if (s.sessionEnd === null) {
    endSession(s, why, ctx);
    return false;
  }
  lose(s, ctx);
  s.role = 'standby';
  ctx.becomes('standby', why);
  return true;
}

/** Nothing has come back on the connection of its query for so long that TCP gives it up. */
export function onConnection(s: ClientState, ctx: ClientContext): void {
  if (s.lockIndex === null) return; // Fired by hand at a client that does not lead.
  ctx.rule('LK8', { why: 'silent' });
  queryFailed(s, ctx);
}

/** Its query has ended with an error, so the lock may be lost: it stops, and looks. */
function queryFailed(s: ClientState, ctx: ClientContext): void {
  if (stepDown(s, 'queryFailed', ctx)) ask(s, 'query', 0, ctx);
}

export function onQueryReply(s: ClientState, m: QueryReply, ctx: ClientMessageContext): void {
  const { awaited } = s;
  const { number, session, holder, lockIndex } = m;
  if (!ctx.given('LK3', isAwaited(s, number), { number }) || awaited === null) return;
  answered(s, ctx);
  const isMine = session !== null && session === s.session;
  if (ctx.when('LK3', isMine, { session, lockIndex })) {
    lead(s, m, ctx);
    return;
  }
  if (ctx.when('LK6', s.lockIndex !== null) && !stepDown(s, 'lockLost', ctx)) return;
  if (ctx.when('LK4', session !== null, { holder })) {
    // An earlier session of this node may still hold it: that one is over, and nobody leads.
    const isGone = holder === ctx.self;
    ctx.believes(isGone ? null : holder, isGone ? null : tokenOf(m, ctx.params));
    ask(s, 'query', m.modifyIndex, ctx);
    return;
  }
  ctx.believes(null, null);
  if (ctx.when('LK5', awaited.what === 'query')) {
    ask(s, 'acquire', 0, ctx);
    return;
  }
  // Free, and not to be had: a lock-delay, which nobody announces the end of.
  ctx.rule('LK7');
  ctx.setTimer('retry', ctx.params.retryUs);
}

export function onRetry(s: ClientState, ctx: ClientContext): void {
  if (s.session === null || s.awaited !== null) return;
  ctx.rule('LK9');
  ask(s, 'query', 0, ctx);
}

// ------------------------------------------------------------------------------ asked by hand

/** A person asks it to let go of the lock: it stops first. */
export function release(s: ClientState, _args: unknown, ctx: ClientContext): void {
  if (!ctx.when('RL1', s.session !== null && s.lockIndex !== null))
    return ctx.refuse('nothingHeld');
  lose(s, ctx);
  s.role = 'standby';
  ctx.becomes('standby', 'released');
  ask(s, 'release', 0, ctx);
}

/** A person ends its session: the lock is gone with it, and not to be had for the lock-delay. */
export function destroy(s: ClientState, _args: unknown, ctx: ClientContext): void {
  if (!ctx.when('RL2', s.session !== null)) return ctx.refuse('noSession');
  lose(s, ctx);
  s.role = 'standby';
  ctx.becomes('standby', 'released');
  ctx.cancelTimer('retry');
  ask(s, 'destroy', 0, ctx);
}

export function onReleaseReply(s: ClientState, m: SessionReply, ctx: ClientMessageContext): void {
  if (!ctx.when('RL3', isAwaited(s, m.number))) return;
  answered(s, ctx);
  // Nobody has renewed it for a while: it is no good for another try.
  if (s.sessionEnd === null) endSession(s, 'released', ctx);
  else ask(s, 'why', 0, ctx);
}

export function onSessionDestroyReply(
  s: ClientState,
  m: SessionReply,
  ctx: ClientMessageContext,
): void {
  if (!ctx.when('RL4', isAwaited(s, m.number))) return;
  endSession(s, 'destroyed', ctx);
}
