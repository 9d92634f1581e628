/**
 * The Chubby client library: master lookup, sessions and KeepAlives, jeopardy and the grace period
 * (section 2.8), and primary election, in which every client tries to acquire the lock and the
 * holder writes its name to the file (section 2.4). Every call requires a session that is safe by
 * the client's own clock.
 */
import type { Context, MessageContext, Micros, NodeEnv } from '../../../engine/protocol';
import { defineLayer } from '../../../sdk/defineLayer';
import { recordConditionForRules } from '../../../sdk/ruleConditionHelpers';
import { isBeforeDeadline } from './election';
import { REPLIES, REQUESTS } from './messages';
import { applyDriftMargin } from './params';
import { FAILOVER_EVENT } from './sessions';
import type { ClientState, Messages, Params } from './types';

/** `seek` is the timeout for finding the master. */
type Timer = 'seek' | 'clientLease' | 'grace';
type ClientContext = Context<Messages, Timer, Params>;
type ClientMessageContext = MessageContext<Messages, Timer, Params>;

function initialState(env: NodeEnv<Params>): ClientState {
  return {
    stable: { id: env.self },
    status: 'outside',
    session: null,
    epoch: 0,
    master: null,
    asked: 0,
    seeking: false,
    tries: 0,
    redirects: 0,
    number: 0,
    awaited: null,
    leaseEnd: null,
    graceEnd: null,
    holds: null,
    resting: false,
    primary: null,
    acks: [],
  };
}

/** A client starts without a session, so it first locates the master. */
function onStart(s: ClientState, ctx: ClientContext): void {
  ctx.rule('CS0');
  ctx.becomes('outside', 'started');
  locateMaster(s, ctx);
}

/** Sends WHO_IS_MASTER to the next replica in turn. */
function locateMaster(s: ClientState, ctx: ClientContext): void {
  const replicas = ctx.of('replica');
  const to = replicas[s.asked % replicas.length];
  if (to === undefined) return;
  ctx.rule('CS1');
  s.asked += 1;
  s.seeking = true;
  ctx.setTimer('seek', ctx.params.retryUs);
  ctx.send(to, { type: 'WHO_IS_MASTER', number: s.number });
}

/**
 * True if the reply answers the current master lookup, or is a redirect from the presumed master.
 * Stale and duplicate replies are ignored, because each would trigger another request.
 */
function isRelevantReply(s: ClientState, m: Messages['MASTER'], from: string): boolean {
  if (s.seeking) return m.number === s.number;
  return from === s.master && m.master !== from && (m.number ?? s.number) === s.number;
}

/**
 * True if the redirect names no master or directly follows another redirect. The replicas then
 * disagree on the master, so an immediate retry would loop.
 */
function shouldBackOff(s: ClientState, m: Messages['MASTER']): boolean {
  return !s.seeking && (m.master === null || s.redirects > 0);
}

/**
 * Returns the delay before the next master lookup. The delay starts at one retry interval and
 * doubles with each redirect, up to four intervals.
 */
export function computeRedirectBackoff({ redirects }: ClientState, { retryUs }: Params): Micros {
  return retryUs * (1 << Math.min(redirects, 2));
}

function onMaster(s: ClientState, m: Messages['MASTER'], ctx: ClientMessageContext): void {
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
function computeOpenTimeout(tries: number, { retryUs }: Params): Micros {
  return retryUs * (4 << Math.min(tries, 3));
}

function sendOpen(s: ClientState, ctx: ClientContext): void {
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
function sendKeepAlive(s: ClientState, ctx: ClientContext): void {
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
  { awaited }: ClientState,
  number: number,
  rule: string,
  ctx: ClientContext,
): Micros | null {
  const isAwaited = awaited?.number === number;
  ctx.given(rule, isAwaited, { number, awaited: awaited?.number ?? null });
  return isAwaited ? awaited.sentUs : null;
}

function onOpened(s: ClientState, m: Messages['OPENED'], ctx: ClientContext): void {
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
function computeLocalLeaseEnd(
  sentUs: Micros,
  m: Messages['KEEPALIVE_REPLY'],
  params: Params,
): Micros {
  return sentUs + applyDriftMargin(m.held + m.leaseLen, params);
}

function onKeepAliveReply(
  s: ClientState,
  m: Messages['KEEPALIVE_REPLY'],
  ctx: ClientContext,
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

function extendLease(s: ClientState, leaseEnd: Micros, ctx: ClientContext): void {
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
function isSafe(s: ClientState, now: Micros): boolean {
  return s.status === 'safe' && isBeforeDeadline(now, s.leaseEnd);
}

/**
 * When the client's lease expires, its session is in doubt ("jeopardy") until a master extends the
 * lease.
 */
function onLeaseTimeout(s: ClientState, ctx: ClientContext): void {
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

function onGraceTimeout(s: ClientState, ctx: ClientContext): void {
  if (s.graceEnd === null || !ctx.given('CS8', s.status === 'jeopardy', { status: s.status }))
    return;
  if (!ctx.when('CS8', ctx.now >= s.graceEnd, { now: ctx.now, graceEnd: s.graceEnd })) {
    ctx.setTimer('grace', s.graceEnd - ctx.now);
    return;
  }
  expireSession(s, 'graceOver', ctx);
}

/** Drops the session, the lock and the cached data, then starts over by locating the master. */
function expireSession(s: ClientState, why: string, ctx: ClientContext): void {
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

function onSessionExpired(
  s: ClientState,
  m: Messages['SESSION_EXPIRED'],
  ctx: ClientContext,
): void {
  if (!ctx.when('CS9', m.session === s.session, { reported: m.session, session: s.session }))
    return;
  expireSession(s, 'told', ctx);
}

/** A new master has taken over, so the client resends its KeepAlive with the new epoch. */
function onWrongEpoch(s: ClientState, m: Messages['WRONG_EPOCH'], ctx: ClientContext): void {
  if (!ctx.given('CS10', s.session !== null, { session: s.session })) return;
  if (!ctx.when('CS10', m.epoch > s.epoch, { epoch: m.epoch, mine: s.epoch })) return;
  s.epoch = m.epoch;
  sendKeepAlive(s, ctx);
}

function sendAcquire(s: ClientState, ctx: ClientContext): void {
  const { master, session, epoch } = s;
  const canCall = master !== null && session !== null;
  ctx.when('CL1', canCall, { master });
  if (canCall) ctx.send(master, { type: 'ACQUIRE', session, epoch });
}

/**
 * True if the reply grants the lock, and the client has a session and does not already hold the
 * lock.
 */
function isGranted(s: ClientState, m: Messages['LOCK']): boolean {
  return m.generation !== null && s.session !== null && s.holds === null;
}

function onLock(s: ClientState, m: Messages['LOCK'], ctx: ClientContext): void {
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
function sendSetContents(s: ClientState, ctx: ClientContext): void {
  const { master, session, epoch, holds } = s;
  const canCall = master !== null && session !== null && holds !== null;
  ctx.when('CL3', canCall, { master });
  if (canCall) ctx.send(master, { type: 'SET_CONTENTS', session, epoch, generation: holds });
}

function onContentsSet(s: ClientState, m: Messages['CONTENTS_SET'], ctx: ClientContext): void {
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
function releaseLock(s: ClientState, _args: unknown, ctx: ClientContext): void {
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

export const client = defineLayer({
  manualStatus: true,
  messages: REPLIES,
  sends: REQUESTS,
  initialState,
  onStart,
  onMessage: {
    MASTER: onMaster,
    OPENED: onOpened,
    KEEPALIVE_REPLY: onKeepAliveReply,
    WRONG_EPOCH: onWrongEpoch,
    SESSION_EXPIRED: onSessionExpired,
    LOCK: onLock,
    CONTENTS_SET: onContentsSet,
  },
  onTimer: {
    // No reply arrived in time. The replica may be down, so the client tries the next one.
    seek: locateMaster,
    clientLease: onLeaseTimeout,
    grace: onGraceTimeout,
  },
  actions: { release: releaseLock },
});
