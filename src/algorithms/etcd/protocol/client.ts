/**
 * A client's session: a connection to one replica at a time, a lease kept alive, and its end as the library
 * counts it. Sources: etcd-io/etcd client/v3/{lease,watch}.go, client/v3/concurrency/session.go.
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

/** After so long an unanswered keep-alive is sent again, and a broken stream of them opened anew. */
const RETRY_US: Micros = 500_000;
/** How often the library looks for leases whose answers have stopped. */
const LOOK_US: Micros = 1_000_000;
/** How long it waits for the answer to the first keep-alive, however long the lease is. */
const FIRST_US: Micros = 5_000_000;

/** A program starts. Its numbers begin somewhere, so that no answer to an earlier life fits. */
export function onClientStart(s: ClientState, ctx: ClientContext): void {
  ctx.rule('SE1');
  s.number = ctx.random.between(0, 999) * 1000;
  s.store = ctx.of('replica')[0] ?? null;
  s.wanted = ctx.self;
  ctx.becomes('outside', 'started');
  askLease(s, ctx);
}

// ------------------------------------------------------------------------------ the connection

/** No answer in time: whoever was asked may be down, cut off, or not able to commit. */
export function onAnswer(s: ClientState, ctx: ClientContext): void {
  if (s.awaited === null) return;
  ctx.rule('CN1');
  connect(s, nextOf(s, ctx), ctx);
}

function nextOf(s: ClientState, ctx: ClientContext): NodeId | null {
  const replicas = ctx.of('replica');
  return replicas[(replicas.indexOf(s.store ?? '') + 1) % replicas.length] ?? null;
}

/** What is under way is asked anew there. */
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

/** Its replica died: requests and watches go to the next one at once, keep-alives a little later. */
export function onClosed(s: ClientState, _m: Closed, ctx: ClientMessageContext): void {
  if (!ctx.when('CN3', ctx.from === s.store)) return;
  if (s.isRenewing) ctx.setTimer('renew', RETRY_US);
  s.isRenewing = false;
  connect(s, nextOf(s, ctx), ctx);
}

// ----------------------------------------------------------------------------------- the lease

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

/** The library looks only now and then, so it notices the end up to a second late. */
function trustUntil(s: ClientState, end: Micros, ctx: ClientContext): void {
  s.leaseEnd = end;
  const sinceUs = end - (s.looksFromUs ?? end);
  ctx.setTimer('leaseEnd', end - ctx.now + LOOK_US - (sinceUs % LOOK_US));
}

/** The next keep-alive: as asked for, but never later than a third of the lease from now. */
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

/** The watch is renewed with it: a store that has lost the connection would not know of it. */
function keepAlive(s: ClientState, ctx: ClientContext): void {
  if (s.lease === null) return;
  s.isRenewing = true;
  ctx.setTimer('renew', RETRY_US);
  const waits = s.before?.rev ?? null;
  // The answer to a request comes with news of who leads.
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
  // From when the answer came: the store has counted for longer.
  trustUntil(s, ctx.now + m.ttl, ctx);
}

/** No answer for a whole lease, whatever the store thinks. */
export function onLeaseEnd(s: ClientState, ctx: ClientContext): void {
  const { leaseEnd: end } = s;
  if (end === null) return;
  const { now } = ctx;
  if (ctx.when('SE6', now > end, { now, end })) doneWith(s, 'leaseOver', ctx);
  else trustUntil(s, end, ctx);
}
