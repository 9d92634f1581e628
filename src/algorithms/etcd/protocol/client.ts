/**
 * The etcd client's connection and lease: it uses one server at a time, sends keep-alives and
 * detects expiry as the Go library does. Based on etcd-io/etcd client/v3/{lease,watch}.go and
 * client/v3/concurrency/session.go.
 */
import type { Micros, NodeId } from '../../../engine/protocol';
import { afterGrant, again } from './election';
import { answered, askLease, doneWith, isAwaited, tellStore } from './session';
import type {
  ClientContext,
  ClientMessageContext,
  ClientState,
  Closed,
  LeaseGrantReply,
  LeaseKeepAliveReply,
  NotLeader,
} from './types';

/** Delay before an unanswered keep-alive is resent or a broken keep-alive stream is reopened. */
const RETRY_US: Micros = 500_000;
/** How often the library checks for leases whose keep-alives go unanswered. */
const LOOK_US: Micros = 1_000_000;
/** How long the library waits for the first keep-alive reply, regardless of the TTL. */
const FIRST_US: Micros = 5_000_000;

/** Request numbers start at a random offset, so that replies from before a restart do not match. */
export function onClientStart(s: ClientState, ctx: ClientContext): void {
  ctx.rule('SE1');
  s.number = ctx.random.between(0, 999) * 1000;
  s.store = ctx.of('replica')[0] ?? null;
  s.wanted = ctx.self;
  ctx.becomes('outside', 'started');
  askLease(s, ctx);
}

// Connection

/** The server did not reply in time. It may be down, partitioned or unable to commit. */
export function onAnswer(s: ClientState, ctx: ClientContext): void {
  if (s.awaited === null) return;
  ctx.rule('CN1');
  connect(s, nextOf(s, ctx), ctx);
}

function nextOf(s: ClientState, ctx: ClientContext): NodeId | null {
  const replicas = ctx.of('replica');
  return replicas[(replicas.indexOf(s.store ?? '') + 1) % replicas.length] ?? null;
}

/** Switches to another server and resends the pending request and the keep-alive or watch. */
function connect(s: ClientState, to: NodeId | null, ctx: ClientContext): void {
  s.store = to;
  if (s.awaited?.what === 'grant') askLease(s, ctx);
  else if (s.awaited !== null) again(s, ctx);
  if (s.isRenewing) keepAlive(s, ctx);
  else if (s.before !== null) tellStore(s, { type: 'Watch', rev: s.before.rev }, ctx);
}

export function onNotLeader(s: ClientState, m: NotLeader, ctx: ClientMessageContext): void {
  const { leader } = m;
  const isSentOn = ctx.from === s.store && leader !== null && leader !== ctx.from;
  if (ctx.when('CN2', isSentOn, { leader })) connect(s, leader, ctx);
}

/**
 * The server crashed. Requests and watches move to the next server immediately, and keep-alives
 * follow after a delay.
 */
export function onClosed(s: ClientState, _m: Closed, ctx: ClientMessageContext): void {
  if (!ctx.when('CN3', ctx.from === s.store)) return;
  if (s.isRenewing) ctx.setTimer('renew', RETRY_US);
  s.isRenewing = false;
  connect(s, nextOf(s, ctx), ctx);
}

// Lease

export function onLeaseGrantReply(
  s: ClientState,
  m: LeaseGrantReply,
  ctx: ClientMessageContext,
): void {
  if (!isAwaited(s, 'grant', m.number)) return;
  ctx.rule('SE2');
  answered(s, ctx);
  s.lease = m.lease;
  s.leaseLengthUs = m.ttl;
  s.looksFromUs ??= ctx.now;
  trustUntil(s, ctx.now + FIRST_US, ctx);
  afterGrant(s, ctx);
  keepAlive(s, ctx);
}

/** The library checks the deadline only once a second, so it notices expiry up to a second late. */
function trustUntil(s: ClientState, end: Micros, ctx: ClientContext): void {
  s.leaseEnd = end;
  const sinceUs = end - (s.looksFromUs ?? end);
  ctx.setTimer('leaseEnd', end - ctx.now + LOOK_US - (sinceUs % LOOK_US));
}

/** Returns the configured keep-alive interval, capped at a third of the TTL. */
function renewUs(ttl: Micros, ctx: ClientContext): Micros {
  return Math.max(1, Math.min(ctx.params.keepAliveUs, Math.floor(ttl / 3)));
}

export function onRenew(s: ClientState, ctx: ClientContext): void {
  if (s.lease === null) return;
  if (ctx.when('SE3', !s.isRenewing)) {
    keepAlive(s, ctx);
    return;
  }
  ctx.rule('CN1');
  connect(s, nextOf(s, ctx), ctx);
}

/** Each keep-alive also re-registers the watch, in case the server no longer has it. */
function keepAlive(s: ClientState, ctx: ClientContext): void {
  if (s.lease === null) return;
  s.isRenewing = true;
  ctx.setTimer('renew', RETRY_US);
  const waits = s.before?.rev ?? null;
  // Omit the known leader while a request is pending, because the request already triggers a leader
  // update.
  const seen = s.awaited === null ? (s.observed?.rev ?? 0) : null;
  tellStore(s, { type: 'LeaseKeepAlive', lease: s.lease, waits, seen }, ctx);
}

export function onLeaseKeepAliveReply(
  s: ClientState,
  m: LeaseKeepAliveReply,
  ctx: ClientMessageContext,
): void {
  if (s.lease !== m.lease || s.isDone) return;
  if (ctx.when('SE4', m.ttl === 0)) {
    doneWith(s, 'revoked', ctx);
    return;
  }
  ctx.rule('SE5');
  s.isRenewing = false;
  ctx.setTimer('renew', renewUs(m.ttl, ctx));
  // The client counts the TTL from the reply's arrival, so the lease expires earlier on the server.
  trustUntil(s, ctx.now + m.ttl, ctx);
}

/**
 * Ends the session after a full TTL without a keep-alive reply, regardless of the lease's state on
 * the server.
 */
export function onLeaseEnd(s: ClientState, ctx: ClientContext): void {
  const { leaseEnd: end } = s;
  if (end === null) return;
  const { now } = ctx;
  if (ctx.when('SE6', now > end, { now, end })) doneWith(s, 'leaseOver', ctx);
  else trustUntil(s, end, ctx);
}
