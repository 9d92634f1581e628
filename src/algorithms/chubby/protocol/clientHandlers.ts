/**
 * The Chubby client library: master lookup, sessions and KeepAlives, jeopardy and the grace period
 * (section 2.8), and primary election, in which every client tries to acquire the lock and the
 * holder writes its name to the file (section 2.4). Every call requires a session that is safe by
 * the client's own clock.
 */
import type { Micros } from '../../../engine/protocol';
import { recordConditionForRules } from '../../../sdk/ruleConditionHelpers';
import { applyDriftMargin } from './params';
import { FAILOVER_EVENT } from './masterSessionHandlers';
import { isBeforeDeadline } from './masterElection';
import type {
  ChubbyParams,
  ChubbyClientContext,
  ChubbyClientMessageContext,
  ChubbyClientState,
  SetContentsReply,
  KeepAliveReply,
  MasterLookupReply,
  LockReply,
  OpenSessionReply,
  SessionExpiredReply,
  WrongEpochReply,
} from './types';

/** A client starts without a session, so it first locates the master. */
export function onChubbyClientStart(s: ChubbyClientState, ctx: ChubbyClientContext): void {
  ctx.rule('CS0');
  ctx.becomes('outside', 'started');
  locateMaster(s, ctx);
}

/** Sends WHO_IS_MASTER to the next replica in turn. */
function locateMaster(s: ChubbyClientState, ctx: ChubbyClientContext): void {
  const replicas = ctx.of('replica');
  const to = replicas[s.asked % replicas.length];
  if (to === undefined) return;
  ctx.rule('CS1');
  s.asked += 1;
  s.seeking = true;
  ctx.setTimer('seek', ctx.params.retryUs);
  ctx.send(to, { type: 'WHO_IS_MASTER', number: s.number });
}

/** No reply arrived in time. The replica may be down, so the client tries the next one. */
export function onMasterLookupTimeout(s: ChubbyClientState, ctx: ChubbyClientContext): void {
  locateMaster(s, ctx);
}

/**
 * True if the reply answers the current master lookup, or is a redirect from the presumed master.
 * Stale and duplicate replies are ignored, because each would trigger another request.
 */
function isRelevantReply(s: ChubbyClientState, m: MasterLookupReply, from: string): boolean {
  if (s.seeking) return m.number === s.number;
  return from === s.master && m.master !== from && (m.number ?? s.number) === s.number;
}

/**
 * True if the redirect names no master or directly follows another redirect. The replicas then
 * disagree on the master, so an immediate retry would loop.
 */
function shouldBackOff(s: ChubbyClientState, m: MasterLookupReply): boolean {
  return !s.seeking && (m.master === null || s.redirects > 0);
}

/**
 * Returns the delay before the next master lookup. The delay starts at one retry interval and
 * doubles with each redirect, up to four intervals.
 */
export function computeRedirectBackoff(
  { redirects }: ChubbyClientState,
  { retryUs }: ChubbyParams,
): Micros {
  return retryUs * (1 << Math.min(redirects, 2));
}

export function onMasterLookupReply(
  s: ChubbyClientState,
  m: MasterLookupReply,
  ctx: ChubbyClientMessageContext,
): void {
  if (!recordConditionForRules(ctx, ['CS2', 'CS3', 'CS11'], isRelevantReply(s, m, ctx.from)))
    return;
  const { master } = m;
  const backsOff = shouldBackOff(s, m);
  if (ctx.when('CS11', backsOff)) {
    ctx.setTimer('seek', computeRedirectBackoff(s, ctx.params));
    s.redirects += 1;
    s.master = null;
    s.awaited = null;
  }
  if (ctx.given('CS3', s.seeking) && ctx.when('CS3', master === null, { master })) {
    s.master = null;
    s.awaited = null;
  }
  if (!ctx.given('CS2', master !== null, { master }) || !ctx.when('CS2', !backsOff)) return;
  if (!s.seeking) s.redirects += 1;
  s.master = m.master;
  if (s.session === null) sendOpen(s, ctx);
  else sendKeepAlive(s, ctx);
}

/**
 * Opening a session requires a write, so the timeout grows with each retry to avoid flooding a slow
 * cell.
 */
function computeOpenTimeout(tries: number, { retryUs }: ChubbyParams): Micros {
  return retryUs * (4 << Math.min(tries, 3));
}

function sendOpen(s: ChubbyClientState, ctx: ChubbyClientContext): void {
  if (s.master === null) return;
  s.seeking = false;
  s.number += 1;
  s.awaited = { number: s.number, sentUs: ctx.now };
  ctx.setTimer('seek', computeOpenTimeout(s.tries, ctx.params));
  s.tries += 1;
  ctx.send(s.master, { type: 'OPEN', number: s.number });
}

/**
 * The client always has one KeepAlive outstanding. The master replies when the lease is about to
 * expire.
 */
function sendKeepAlive(s: ChubbyClientState, ctx: ChubbyClientContext): void {
  if (s.master === null || s.session === null) return;
  s.seeking = false;
  s.number += 1;
  s.awaited = { number: s.number, sentUs: ctx.now };
  ctx.setTimer('seek', ctx.params.holdUs + 4 * ctx.params.retryUs);
  const { session, epoch, number, acks } = s;
  ctx.send(s.master, { type: 'KEEPALIVE', session, epoch, number, acks });
}

/**
 * Returns when the request with this number was sent, or null if the client is no longer waiting
 * for its reply.
 */
function findSendTime(
  { awaited }: ChubbyClientState,
  number: number,
  rule: string,
  ctx: ChubbyClientContext,
): Micros | null {
  const isAwaited = awaited?.number === number;
  ctx.given(rule, isAwaited, { number, awaited: awaited?.number ?? null });
  return isAwaited ? awaited.sentUs : null;
}

export function onSessionOpened(
  s: ChubbyClientState,
  m: OpenSessionReply,
  ctx: ChubbyClientMessageContext,
): void {
  if (!ctx.given('CS4', s.session === null, { session: s.session })) return;
  const sentUs = findSendTime(s, m.number, 'CS4', ctx);
  if (sentUs === null) return;
  const leaseEnd = sentUs + applyDriftMargin(m.leaseLen, ctx.params);
  if (!ctx.when('CS4', ctx.now < leaseEnd, { now: ctx.now, leaseEnd })) return;
  s.session = m.session;
  s.tries = 0;
  s.redirects = 0;
  s.epoch = m.epoch;
  s.status = 'safe';
  s.leaseEnd = leaseEnd;
  s.graceEnd = null;
  s.acks = [];
  ctx.becomes('client', 'opened');
  ctx.believes(s.master, m.epoch);
  ctx.setTimer('clientLease', leaseEnd - ctx.now);
  sendAcquire(s, ctx);
  sendKeepAlive(s, ctx);
}

/** Computes the client's conservative lease end, measured from the time the KeepAlive was sent. */
function computeLocalLeaseEnd(sentUs: Micros, m: KeepAliveReply, params: ChubbyParams): Micros {
  return sentUs + applyDriftMargin(m.held + m.leaseLen, params);
}

export function onKeepAliveReply(
  s: ChubbyClientState,
  m: KeepAliveReply,
  ctx: ChubbyClientMessageContext,
): void {
  if (!ctx.given('CS5', s.session !== null, { session: s.session })) return;
  const sentUs = findSendTime(s, m.number, 'CS5', ctx);
  if (sentUs === null) return;
  ctx.rule('CS5');
  s.redirects = 0;
  s.acks = m.events;
  // Clear the cache after a failover: the new master does not know what earlier masters let the
  // client cache.
  s.primary = m.events.includes(FAILOVER_EVENT) ? null : m.primary;
  extendLease(s, computeLocalLeaseEnd(sentUs, m, ctx.params), ctx);
  const { holds, resting } = s;
  const safe = isSafe(s, ctx.now);
  if (recordConditionForRules(ctx, ['CL1', 'CL3'], safe, { safe })) {
    if (ctx.given('CL3', holds !== null, { holds })) sendSetContents(s, ctx);
    if (ctx.given('CL1', holds === null, { holds }) && ctx.given('CL1', !resting, { resting }))
      sendAcquire(s, ctx);
  }
  s.resting = false;
  sendKeepAlive(s, ctx);
}

function extendLease(
  s: ChubbyClientState,
  leaseEnd: Micros,
  ctx: ChubbyClientMessageContext,
): void {
  if (!ctx.given('CS7', ctx.now < leaseEnd, { now: ctx.now, leaseEnd })) return;
  s.leaseEnd = leaseEnd;
  ctx.setTimer('clientLease', leaseEnd - ctx.now);
  ctx.believes(s.master, s.epoch);
  if (!ctx.when('CS7', s.status === 'jeopardy', { status: s.status })) return;
  s.status = 'safe';
  s.graceEnd = null;
  ctx.cancelTimer('grace');
  ctx.becomes(s.holds === null ? 'client' : 'primary', 'safe');
}

/**
 * True if the client may send requests: its session is not in doubt ("jeopardy") and its lease is
 * valid by its own clock.
 */
function isSafe(s: ChubbyClientState, now: Micros): boolean {
  return s.status === 'safe' && isBeforeDeadline(now, s.leaseEnd);
}

/**
 * When the client's lease expires, its session is in doubt ("jeopardy") until a master extends the
 * lease.
 */
export function onClientLeaseTimeout(s: ChubbyClientState, ctx: ChubbyClientContext): void {
  if (s.leaseEnd === null || !ctx.given('CS6', s.status === 'safe', { status: s.status })) return;
  if (!ctx.when('CS6', ctx.now >= s.leaseEnd, { now: ctx.now, leaseEnd: s.leaseEnd })) {
    ctx.setTimer('clientLease', s.leaseEnd - ctx.now);
    return;
  }
  s.status = 'jeopardy';
  s.primary = null;
  s.graceEnd = s.leaseEnd + ctx.params.graceUs;
  ctx.becomes('jeopardy', 'leaseOver');
  ctx.believes(null, null);
  ctx.setTimer('grace', Math.max(0, s.graceEnd - ctx.now));
  if (ctx.given('CS1', !s.seeking)) locateMaster(s, ctx);
}

export function onGracePeriodTimeout(s: ChubbyClientState, ctx: ChubbyClientContext): void {
  if (s.graceEnd === null || !ctx.given('CS8', s.status === 'jeopardy', { status: s.status }))
    return;
  if (!ctx.when('CS8', ctx.now >= s.graceEnd, { now: ctx.now, graceEnd: s.graceEnd })) {
    ctx.setTimer('grace', s.graceEnd - ctx.now);
    return;
  }
  expireSession(s, 'graceOver', ctx);
}

/** Drops the session, the lock and the cached data, then starts over by locating the master. */
function expireSession(s: ChubbyClientState, why: string, ctx: ChubbyClientContext): void {
  s.status = 'expired';
  s.session = null;
  s.leaseEnd = null;
  s.graceEnd = null;
  s.holds = null;
  s.primary = null;
  s.awaited = null;
  s.acks = [];
  ctx.cancelTimer('clientLease');
  ctx.cancelTimer('grace');
  ctx.becomes('expired', why);
  ctx.believes(null, null);
  locateMaster(s, ctx);
}

export function onSessionExpired(
  s: ChubbyClientState,
  m: SessionExpiredReply,
  ctx: ChubbyClientMessageContext,
): void {
  if (!ctx.when('CS9', m.session === s.session, { reported: m.session, session: s.session }))
    return;
  expireSession(s, 'told', ctx);
}

/** A new master has taken over, so the client resends its KeepAlive with the new epoch. */
export function onWrongEpoch(
  s: ChubbyClientState,
  m: WrongEpochReply,
  ctx: ChubbyClientMessageContext,
): void {
  if (!ctx.given('CS10', s.session !== null, { session: s.session })) return;
  if (!ctx.when('CS10', m.epoch > s.epoch, { epoch: m.epoch, mine: s.epoch })) return;
  s.epoch = m.epoch;
  sendKeepAlive(s, ctx);
}

function sendAcquire(s: ChubbyClientState, ctx: ChubbyClientContext): void {
  const { master, session, epoch } = s;
  const canCall = master !== null && session !== null;
  ctx.when('CL1', canCall, { master });
  if (canCall) ctx.send(master, { type: 'ACQUIRE', session, epoch });
}

/**
 * True if the reply grants the lock, and the client has a session and does not already hold the
 * lock.
 */
function isGranted(s: ChubbyClientState, m: LockReply): boolean {
  return m.generation !== null && s.session !== null && s.holds === null;
}

export function onChubbyLockReply(
  s: ChubbyClientState,
  m: LockReply,
  ctx: ChubbyClientMessageContext,
): void {
  if (!ctx.when('CL2', isGranted(s, m), { generation: m.generation })) {
    if (s.holds === null) s.primary = m.holder;
    return;
  }
  s.holds = m.generation;
  const safe = isSafe(s, ctx.now);
  if (!ctx.given('CL3', safe, { safe })) return;
  ctx.becomes('primary', 'locked');
  sendSetContents(s, ctx);
}

/**
 * The elected client (the primary) writes its name to the file. The request includes the lock's
 * generation number as proof that the client holds the lock.
 */
function sendSetContents(s: ChubbyClientState, ctx: ChubbyClientContext): void {
  const { master, session, epoch, holds } = s;
  const canCall = master !== null && session !== null && holds !== null;
  ctx.when('CL3', canCall, { master });
  if (canCall) ctx.send(master, { type: 'SET_CONTENTS', session, epoch, generation: holds });
}

export function onSetContentsReply(
  s: ChubbyClientState,
  m: SetContentsReply,
  ctx: ChubbyClientMessageContext,
): void {
  const { generation, done } = m;
  if (!ctx.given('CL4', generation === s.holds, { generation, sequencer: s.holds })) return;
  if (!ctx.when('CL4', !done, { done })) {
    s.primary = ctx.self;
    return;
  }
  s.holds = null;
  if (s.status === 'safe') ctx.becomes('client', 'lockLost');
}

/** Handles the user action that releases the lock. */
export function releaseChubbyLock(
  s: ChubbyClientState,
  _args: unknown,
  ctx: ChubbyClientContext,
): void {
  const { master, session, epoch, holds } = s;
  ctx.given('CL4', holds !== null, { holds });
  if (holds === null) return ctx.refuse('nothingHeld');
  const safe = session !== null && isSafe(s, ctx.now);
  if (ctx.given('CL4', safe, { safe })) ctx.when('CL4', master !== null, { master });
  if (!safe || master === null) return ctx.refuse('noSession');
  s.holds = null;
  s.resting = true;
  s.primary = null;
  ctx.becomes('client', 'released');
  ctx.send(master, { type: 'RELEASE', session, epoch, generation: holds });
}
