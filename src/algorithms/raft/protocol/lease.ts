/**
 * Heartbeat rounds and the leader lease (Raft thesis 6.4.1). With a lease or ReadIndex, each broadcast
 * starts a numbered round, which the replies echo. As in hashicorp/raft, a leader steps down when its
 * lease expires.
 */
import type { Micros, NodeId } from '../../../engine/protocol';
import { getOwnProperty } from '../../../lib/collections/getOwnProperty';
import { getMajorityValue } from './configuration';
import { stepDown } from './roles';
import { toTickCount } from './timers';
import type { Ctx, RaftParams, RaftState } from './types';

/**
 * The highest ratio between two clock rates at which leases are safe (thesis 6.4.1, driftBound).
 */
const MAX_CLOCK_RATE_RATIO = { of: 11, to: 10 } as const;

/**
 * Returns how long a lease lasts on the leader's clock. This is the minimum election timeout,
 * during which followers refuse to vote, reduced to allow for clock drift (`MAX_CLOCK_RATE_RATIO`).
 */
export function getLeaseDurationUs({ electionTimeoutUsMin, tickUs }: RaftParams): Micros {
  // The first tick of a timeout may occur immediately, so it does not count.
  const guaranteedUs =
    tickUs === null
      ? electionTimeoutUsMin
      : (toTickCount(electionTimeoutUsMin, tickUs) - 1) * tickUs;
  return Math.floor((guaranteedUs * MAX_CLOCK_RATE_RATIO.to) / MAX_CLOCK_RATE_RATIO.of);
}

/**
 * True if the leader lease is enabled and its duration is not zero. The duration is zero when the
 * election timeout is a single tick.
 */
export function usesLease(params: RaftParams): boolean {
  return params.leaderLease && getLeaseDurationUs(params) > 0;
}

/**
 * True if heartbeat rounds are numbered, so that a leader knows which round a majority has
 * acknowledged.
 */
export function usesRounds({ leaderLease, reads }: RaftParams): boolean {
  return leaderLease || reads === 'lease' || reads === 'readIndex';
}

export function startRound(s: RaftState, ctx: Ctx): void {
  if (!usesRounds(ctx.params)) return;
  s.round += 1;
  if (!usesLease(ctx.params)) return;
  s.openRounds = [...s.openRounds, { round: s.round, sentUs: ctx.now }];
}

export function getAnsweredRound(s: RaftState, peer: NodeId): number {
  return getOwnProperty(s.answeredRound, peer) ?? 0;
}

/**
 * Returns the number of the latest heartbeat round that a majority, including this server, has
 * acknowledged. Returns 0 if there is none.
 */
export function getConfirmedRound(s: RaftState, self: NodeId): number {
  return getMajorityValue(s.members, (id) => (id === self ? s.round : getAnsweredRound(s, id)));
}

/**
 * Renews the leader's lease. The lease starts when the latest heartbeat acknowledged by a majority
 * was sent.
 */
export function renewLease(s: RaftState, ctx: Ctx): void {
  if (!usesLease(ctx.params)) return;
  const confirmed = getConfirmedRound(s, ctx.self);
  const last = s.openRounds.findLast(({ round }) => round <= confirmed);
  if (!ctx.when('LL1', last !== undefined, { confirmed }) || last === undefined) return;
  s.openRounds = s.openRounds.filter(({ round }) => round > confirmed);
  s.leaseLengthUs = getLeaseDurationUs(ctx.params);
  s.leaseUntilUs = last.sentUs + s.leaseLengthUs;
  ctx.setTimer('lease', Math.max(0, s.leaseUntilUs - ctx.now));
}

/** The lease expired before a majority renewed it. */
export function onLeaseTimeout(s: RaftState, ctx: Ctx): void {
  if (s.role !== 'leader') return; // Only a leader has a lease, but the user can fire this timer on any server.
  ctx.rule('LL2');
  stepDown(s, 'leaseOver', ctx);
}
