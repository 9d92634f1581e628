/**
 * The PaxosLease proposer. It asks a majority whether the lease is free, starts its timer T, and
 * only then proposes itself. Once a majority accepts, it holds the lease until that timer expires.
 * See M. Trencseni, A. Gazso, H. Reinhardt, "PaxosLease", 2012, sections 3, 6 and 7. The extension
 * timing and the minimum usable lease come from Keyspace.
 */
import type { Micros } from '../../../../engine/protocol';
import { getMajoritySize } from '../../../shared/quorum';
import { listProposers, startRetryTimer } from '../proposer';
import { ballotToAttemptNumber, encodeBallot, getBallotRunCounter } from './ballotEncoding';
import type { Ctx, LeaseState, MessageCtx, Messages } from './types';

/**
 * Returns the least remaining time for which a lease is worth claiming. Other nodes also forget the
 * holder this long before the lease ends. As in Keyspace, it is 500 ms for a 7000 ms lease.
 */
export function getMinUsableLeaseUs(leaseUs: Micros): Micros {
  return Math.max(1, Math.floor(leaseUs / 14));
}

/**
 * Returns how long the holder waits before extending its lease: one seventh of the remaining time,
 * as in Keyspace.
 */
export function getExtensionDelayUs(remainingUs: Micros): Micros {
  return Math.floor(remainingUs / 7);
}

/**
 * Starts a round with a ballot above all ballots seen (rule LPR1). `why` is the reason shown for
 * the role change.
 */
export function startPrepareRound(s: LeaseState, why: string, ctx: Ctx): void {
  ctx.rule('LPR1');
  abortProposal(s, ctx);
  const isHolder = s.held !== null;
  s.run += 1;
  s.ballot = encodeBallot({ run: s.run, restarts: s.stable.restarts, proposer: ctx.self }, ctx.all);
  s.phase = 'prepare';
  s.open = [];
  s.against = [];
  s.accepts = [];
  s.roundUntilUs = ctx.now + startRetryTimer(ctx);
  if (!isHolder) {
    ctx.attempt(ballotToAttemptNumber(s.ballot));
    ctx.becomes('preparing', why);
  }
  for (const to of ctx.all) ctx.send(to, { type: 'Prepare', b: s.ballot, extends: isHolder });
}

/** Ends the current round and cancels the lease timer of a pending proposal. */
function abortProposal(s: LeaseState, ctx: Ctx): void {
  if (s.phase === 'propose') ctx.cancelTimer('lease', s.timer);
  s.phase = 'none';
}

/**
 * Stops competing for the lease until the next retry. The node still remembers which node holds the
 * lease.
 */
function abandonRound(s: LeaseState, why: string, ctx: Ctx): void {
  abortProposal(s, ctx);
  if (s.held === null) ctx.becomes(s.hint === null ? 'waiting' : 'follower', why);
}

/** Counts a rejection. If a majority is no longer possible, the node waits for its retry timer. */
function countRejection(s: LeaseState, why: string, ctx: MessageCtx): void {
  s.against = [...s.against, ctx.from];
  const acceptors = ctx.all.length - s.against.length;
  const needed = getMajoritySize(ctx.all.length);
  if (ctx.when('LPR5', acceptors < needed, { acceptors, needed })) abandonRound(s, why, ctx);
}

export function onPrepareReply(
  s: LeaseState,
  { b, owner }: Messages['PrepareReply'],
  ctx: MessageCtx,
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
  const needed = getMajoritySize(all.length);
  if (ctx.when('LPR3', s.open.length >= needed, { open: s.open.length, needed })) propose(s, ctx);
}

/**
 * Starts the lease timer before sending Propose, so that it expires before any acceptor's timer
 * (rule LPR3).
 */
function propose(s: LeaseState, ctx: Ctx): void {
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
  { b }: Messages['ProposeReply'],
  ctx: MessageCtx,
): void {
  const { from, all, now, params } = ctx;
  const remainingUs = s.untilUs - now;
  const { phase } = s;
  const isCurrent = phase === 'propose' && b === s.ballot;
  const counts =
    isCurrent && !s.accepts.includes(from) && remainingUs >= getMinUsableLeaseUs(params.leaseUs);
  if (!ctx.when('LPP1', counts, { b, phase, leftUs: remainingUs })) {
    ctx.rule('LPP3');
    return;
  }
  s.accepts = [...s.accepts, from];
  const accepts = s.accepts.length;
  const needed = getMajoritySize(all.length);
  if (ctx.when('LPP2', accepts >= needed, { accepts, needed })) acquireLease(s, remainingUs, ctx);
}

/**
 * Makes this node the leaseholder until the timer that it started before sending Propose expires
 * (rule LPP2).
 */
function acquireLease(s: LeaseState, remainingUs: Micros, ctx: Ctx): void {
  const { held } = s;
  if (held !== null) ctx.cancelTimer('lease', held.timer);
  const first = held?.first ?? s.ballot;
  s.phase = 'none';
  s.held = { ballot: s.ballot, first, timer: s.timer };
  s.hint = null;
  ctx.cancelTimer('hint');
  ctx.cancelTimer('retry');
  ctx.setTimer('extend', getExtensionDelayUs(remainingUs));
  if (held === null) {
    ctx.becomes('leader', 'accepted');
    ctx.believes(ctx.self, ballotToAttemptNumber(first));
  }
  ctx.broadcast({ type: 'Learn', b: s.ballot, first, forUs: remainingUs });
}

/**
 * An acceptor has promised a higher ballot, so this node's next ballot must exceed it (rule LNK1).
 */
export function onNack(s: LeaseState, { b, maxBal }: Messages['Nack'], ctx: MessageCtx): void {
  s.run = Math.max(s.run, getBallotRunCounter(maxBal));
  const isCurrentRound = s.phase !== 'none' && b === s.ballot;
  if (ctx.when('LNK1', isCurrentRound && !s.against.includes(ctx.from)))
    countRejection(s, 'outbid', ctx);
  else ctx.rule('LNK2');
}

/**
 * Starts a proposer's first or next round. Firing the timer manually starts a round immediately.
 */
export function onRetryTimer(s: LeaseState, ctx: Ctx): void {
  const proposers = listProposers(ctx);
  if (ctx.when('LRT1', proposers.includes(ctx.self), { proposers }))
    startPrepareRound(s, 'tries', ctx);
}

export function onExtendTimer(s: LeaseState, ctx: Ctx): void {
  if (ctx.when('LEX1', s.held !== null)) startPrepareRound(s, 'tries', ctx);
}

/** Handles the expiry of the lease, or of a proposal that a majority did not accept in time. */
export function onLeaseExpired(s: LeaseState, ctx: Ctx, key: string): void {
  const isLease = s.held?.timer === key;
  const isProposal = s.phase === 'propose' && s.timer === key;
  // A manually fired timer may belong to neither the lease nor a pending proposal.
  if (!ctx.when('LLE1', isLease || isProposal, { holder: isLease, phase: s.phase })) return;
  if (isLease) giveUpLease(s, 'ended', ctx);
  else abandonRound(s, 'tooLate', ctx);
}

/** Stops holding the lease. A round in progress continues. */
function giveUpLease(s: LeaseState, why: string, ctx: Ctx): void {
  s.held = null;
  ctx.cancelTimer('extend');
  const { phase } = s;
  ctx.becomes(
    phase === 'prepare' ? 'preparing' : phase === 'propose' ? 'proposing' : 'waiting',
    why,
  );
  ctx.believes(null, null);
  if (phase === 'none') startRetryTimer(ctx);
}

/** Gives up the lease voluntarily. The holder steps down before it sends Release (rule LRE1). */
export function releaseLease(s: LeaseState, ctx: Ctx): void {
  const { held } = s;
  if (!ctx.when('LRE1', held !== null) || held === null) {
    ctx.rule('LRE2');
    ctx.refuse('nothingHeld');
    return;
  }
  ctx.cancelTimer('lease', held.timer);
  // Acceptors may already have accepted a pending extension, so release that ballot too.
  const ballots = s.phase === 'propose' ? [held.ballot, s.ballot] : [held.ballot];
  abortProposal(s, ctx);
  giveUpLease(s, 'released', ctx);
  for (const b of ballots) for (const to of ctx.all) ctx.send(to, { type: 'Release', b });
}
