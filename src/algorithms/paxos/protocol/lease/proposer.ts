/**
 * The proposer of PaxosLease: it asks a majority whether the lease is free, starts its own timer T, and only
 * then proposes itself. Once a majority has accepted it holds the lease until that timer ends, and not a
 * moment longer. M. Trencseni, A. Gazso, H. Reinhardt, "PaxosLease", 2012, sections 3, 6, 7; what Keyspace
 * adds: when to extend, and that a lease with little left is not claimed.
 */
import type { Env, Micros, NodeId } from '../../../../engine/protocol';
import { majority } from '../../../shared/quorum';
import { proposersOf } from '../ballots';
import { attemptOf, pack, runOf } from './ballot';
import type {
  LeaseContext,
  LeaseMessageContext,
  LeaseNack,
  LeaseParams,
  LeasePrepareReply,
  LeaseProposeReply,
  LeaseState,
} from './types';

/** Keyspace: a lease of 7000 ms with less than 500 ms left is not claimed, and hints end 500 ms early. */
export function leastUs(leaseUs: Micros): Micros {
  return Math.max(1, Math.floor(leaseUs / 14));
}

/** Keyspace: asks for more time after one seventh of what is left. */
export function extendAfterUs(remainingUs: Micros): Micros {
  return Math.floor(remainingUs / 7);
}

/** The nodes that compete for the lease. */
export function listProposers({ all, rank, params }: Env<LeaseParams>): readonly NodeId[] {
  return proposersOf(params, all, rank);
}

/** Tries again after a while, drawn anew each time. */
export function waitToRetry(ctx: LeaseContext): Micros {
  const { retryUsMin, retryUsMax } = ctx.params;
  const waitUs = ctx.random.between(retryUsMin, retryUsMax);
  ctx.setTimer('retry', waitUs);
  return waitUs;
}

/** LPR1: a round with a ballot above all it has heard of. `why` is the reason of the role. */
export function begin(s: LeaseState, why: string, ctx: LeaseContext): void {
  ctx.rule('LPR1');
  dropProposal(s, ctx);
  const isHolder = s.held !== null;
  s.run += 1;
  s.ballot = pack({ run: s.run, restarts: s.stable.restarts, proposer: ctx.self }, ctx.all);
  s.phase = 'prepare';
  s.open = [];
  s.against = [];
  s.accepts = [];
  s.roundUntilUs = ctx.now + waitToRetry(ctx);
  if (!isHolder) {
    ctx.attempt(attemptOf(s.ballot));
    ctx.becomes('preparing', why);
  }
  for (const to of ctx.all) ctx.send(to, { type: 'Prepare', b: s.ballot, extends: isHolder });
}

/** What was proposed is proposed no longer: its timer means nothing any more. */
export function dropProposal(s: LeaseState, ctx: LeaseContext): void {
  if (s.phase === 'propose') ctx.cancelTimer('lease', s.timer);
  s.phase = 'none';
}

/** It wants nothing for now; what it was told counts on. */
function rest(s: LeaseState, why: string, ctx: LeaseContext): void {
  dropProposal(s, ctx);
  if (s.held === null) ctx.becomes(s.hint === null ? 'waiting' : 'follower', why);
}

/** Counts a rejection. If a majority is no longer possible, the node waits for its retry timer. */
function countRejection(s: LeaseState, why: string, ctx: LeaseMessageContext): void {
  s.against = [...s.against, ctx.from];
  const acceptors = ctx.all.length - s.against.length;
  const needed = majority(ctx.all.length);
  if (ctx.when('LPR5', acceptors < needed, { acceptors, needed })) rest(s, why, ctx);
}

export function onPrepareReply(
  s: LeaseState,
  { b, owner }: LeasePrepareReply,
  ctx: LeaseMessageContext,
): void {
  const { from, self, all, now } = ctx;
  const { ballot, phase } = s;
  const isAwaited =
    ctx.given('LPR2', phase === 'prepare' && b === ballot, { b, ballot, phase }) &&
    ctx.given('LPR2', !s.open.includes(from) && !s.against.includes(from), { from }) &&
    ctx.given('LPR2', now < s.roundUntilUs);
  if (ctx.when('LPR6', !isAwaited, { b, ballot, phase })) return;
  const isOpen = ctx.when('LPR2', owner === null || owner === self, { owner: owner ?? 'empty' });
  if (ctx.when('LPR4', !isOpen, { owner: owner ?? 'empty' })) {
    countRejection(s, 'taken', ctx);
    return;
  }
  s.open = [...s.open, from];
  const needed = majority(all.length);
  if (ctx.when('LPR3', s.open.length >= needed, { open: s.open.length, needed })) propose(s, ctx);
}

/** LPR3: the own timer first, then the messages: it ends before that of any acceptor. */
function propose(s: LeaseState, ctx: LeaseContext): void {
  const { leaseUs } = ctx.params;
  s.phase = 'propose';
  s.against = [];
  s.timer = s.held?.timer === 'a' ? 'b' : 'a';
  s.untilUs = ctx.now + leaseUs;
  ctx.setTimer('lease', leaseUs, s.timer);
  if (s.held === null) ctx.becomes('proposing', 'free');
  const proposal = { b: s.ballot, owner: ctx.self, forUs: leaseUs, extends: s.held !== null };
  for (const to of ctx.all) ctx.send(to, { type: 'Propose', ...proposal });
}

export function onProposeReply(
  s: LeaseState,
  { b }: LeaseProposeReply,
  ctx: LeaseMessageContext,
): void {
  const { from, all, now, params } = ctx;
  const remainingUs = s.untilUs - now;
  const { phase } = s;
  const isCurrent = phase === 'propose' && b === s.ballot;
  const counts = isCurrent && !s.accepts.includes(from) && remainingUs >= leastUs(params.leaseUs);
  if (!ctx.when('LPP1', counts, { b, phase, leftUs: remainingUs })) {
    ctx.rule('LPP3');
    return;
  }
  s.accepts = [...s.accepts, from];
  const accepts = s.accepts.length;
  const needed = majority(all.length);
  if (ctx.when('LPP2', accepts >= needed, { accepts, needed })) hold(s, remainingUs, ctx);
}

/** LPP2: the lease, until the own timer ends that was started before the proposal was sent. */
function hold(s: LeaseState, remainingUs: Micros, ctx: LeaseContext): void {
  const { held } = s;
  if (held !== null) ctx.cancelTimer('lease', held.timer);
  const first = held?.first ?? s.ballot;
  s.phase = 'none';
  s.held = { ballot: s.ballot, first, timer: s.timer };
  s.hint = null;
  ctx.cancelTimer('hint');
  ctx.cancelTimer('retry');
  ctx.setTimer('extend', extendAfterUs(remainingUs));
  if (held === null) {
    ctx.becomes('leader', 'accepted');
    ctx.believes(ctx.self, attemptOf(first));
  }
  ctx.broadcast({ type: 'Learn', b: s.ballot, first, forUs: remainingUs });
}

/** LNK1: somebody uses a higher ballot. The next one of this node goes above it. */
export function onNack(s: LeaseState, { b, maxBal }: LeaseNack, ctx: LeaseMessageContext): void {
  s.run = Math.max(s.run, runOf(maxBal));
  const isAsked = s.phase !== 'none' && b === s.ballot;
  if (ctx.when('LNK1', isAsked && !s.against.includes(ctx.from))) countRejection(s, 'outbid', ctx);
  else ctx.rule('LNK2');
}

/** Time to try, for the first time or again; made to ring by hand it tries at once. */
export function onRetry(s: LeaseState, ctx: LeaseContext): void {
  const proposers = listProposers(ctx);
  if (ctx.when('LRT1', proposers.includes(ctx.self), { proposers })) begin(s, 'tries', ctx);
}

export function onExtend(s: LeaseState, ctx: LeaseContext): void {
  if (ctx.when('LEX1', s.held !== null)) begin(s, 'tries', ctx);
}

/** The own timer ends: of the lease, or of a proposal that no majority has accepted in time. */
export function onLeaseEnd(s: LeaseState, ctx: LeaseContext, key: string): void {
  const isLease = s.held?.timer === key;
  const isProposal = s.phase === 'propose' && s.timer === key;
  // A timer that is fired manually may belong to neither.
  if (!ctx.when('LLE1', isLease || isProposal, { holder: isLease, phase: s.phase })) return;
  if (isLease) letGo(s, 'ended', ctx);
  else rest(s, 'tooLate', ctx);
}

/** Holds the lease no longer, whatever has happened. A round that is under way goes on. */
function letGo(s: LeaseState, why: string, ctx: LeaseContext): void {
  s.held = null;
  ctx.cancelTimer('extend');
  const { phase } = s;
  ctx.becomes(
    phase === 'prepare' ? 'preparing' : phase === 'propose' ? 'proposing' : 'waiting',
    why,
  );
  ctx.believes(null, null);
  if (phase === 'none') waitToRetry(ctx);
}

/** LRE1: first it believes no longer that it holds the lease, then it says so. */
export function release(s: LeaseState, ctx: LeaseContext): void {
  const { held } = s;
  if (!ctx.when('LRE1', held !== null) || held === null) {
    ctx.rule('LRE2');
    ctx.refuse('nothingHeld');
    return;
  }
  ctx.cancelTimer('lease', held.timer);
  // What it has proposed meanwhile may have been accepted as well.
  const ballots = s.phase === 'propose' ? [held.ballot, s.ballot] : [held.ballot];
  dropProposal(s, ctx);
  letGo(s, 'released', ctx);
  for (const b of ballots) for (const to of ctx.all) ctx.send(to, { type: 'Release', b });
}
