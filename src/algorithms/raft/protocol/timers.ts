/**
 * Raft's timers, which are either continuous or count ticks of the local clock like etcd's
 * (etcd-io/raft, `tickElection`). Ticks are evenly spaced, so counting n ticks is one timer set for
 * the nth tick from now. Each server has its own tick phase.
 */
import type { Context, Micros } from '../../../engine/protocol';
import type {
  RaftHandlerContext,
  RaftMessages,
  RaftParams,
  RaftState,
  RaftTimerName,
} from './types';

/**
 * The highest ratio between two clock rates at which leases are safe (thesis 6.4.1, driftBound).
 */
export const CLOCK_DRIFT_BOUND = { of: 11, to: 10 } as const;

type Timing = Pick<RaftParams, 'electionTimeoutUsMin' | 'electionTimeoutUsMax' | 'tickUs'>;

/** Converts microseconds to the nearest number of ticks, with a minimum of one. */
export function toTickCount(us: Micros, tickUs: Micros): number {
  return Math.max(1, Math.round(us / tickUs));
}

/**
 * Returns the election timeout range in ticks. A configured range of [E, 2E] becomes E to 2E - 1
 * ticks.
 */
export function getElectionTickRange(
  { electionTimeoutUsMin, electionTimeoutUsMax }: Timing,
  tickUs: Micros,
) {
  const least = toTickCount(electionTimeoutUsMin, tickUs);
  return { least, most: Math.max(least, toTickCount(electionTimeoutUsMax, tickUs) - 1) };
}

/**
 * With ticks, picks a random time for this server's last tick, so the phase does not depend on the
 * clock's value.
 */
export function randomizeTickPhase(s: RaftState, ctx: RaftHandlerContext): void {
  const { tickUs } = ctx.params;
  if (tickUs !== null) s.tickedUs = ctx.now - ctx.random.between(0, tickUs - 1);
}

/** Returns the local microseconds until this server's nth next tick. */
function getTimeUntilTick(s: RaftState, count: number, tickUs: Micros, now: Micros): Micros {
  const sinceLastTickUs = (((now - s.tickedUs) % tickUs) + tickUs) % tickUs;
  return count * tickUs - sinceLastTickUs;
}

/** Returns a duration in microseconds from now. */
export function pickRandomElectionTimeout(s: RaftState, ctx: RaftHandlerContext): Micros {
  const { electionTimeoutUsMin, electionTimeoutUsMax, tickUs } = ctx.params;
  if (tickUs === null) return ctx.random.between(electionTimeoutUsMin, electionTimeoutUsMax);
  const { least, most } = getElectionTickRange(ctx.params, tickUs);
  return getTimeUntilTick(s, ctx.random.between(least, most), tickUs, ctx.now);
}

/** Sets a timer for a fixed duration, rounded to whole ticks if ticks are enabled. */
export function setRaftTimer(
  s: RaftState,
  name: RaftTimerName,
  us: Micros,
  ctx: Context<RaftMessages, RaftTimerName, RaftParams>,
): void {
  const { tickUs } = ctx.params;
  ctx.setTimer(
    name,
    tickUs === null ? us : getTimeUntilTick(s, toTickCount(us, tickUs), tickUs, ctx.now),
  );
}

/** True if less than the minimum election timeout has passed since the local time `sinceUs`. */
export function isWithinElectionTimeout(
  s: RaftState,
  sinceUs: Micros,
  now: Micros,
  params: RaftParams,
): boolean {
  const { electionTimeoutUsMin, tickUs } = params;
  if (tickUs === null) return now - sinceUs < electionTimeoutUsMin;
  const tickAt = (us: Micros): number => Math.floor((us - s.tickedUs) / tickUs);
  return tickAt(now) - tickAt(sinceUs) < toTickCount(electionTimeoutUsMin, tickUs);
}

/**
 * True if this server is the leader or has heard from the leader within the minimum election
 * timeout.
 */
export function hasActiveLeader(s: RaftState, now: Micros, params: RaftParams): boolean {
  if (s.role === 'leader') return true;
  const { leaderHint, heardLeaderUs } = s;
  return (
    leaderHint !== null &&
    heardLeaderUs !== null &&
    isWithinElectionTimeout(s, heardLeaderUs, now, params)
  );
}

/**
 * Returns the lease duration on the leader's clock. No voter votes for another server until the
 * minimum election timeout passes on its own clock, and clock rates differ by at most
 * `CLOCK_DRIFT_BOUND`.
 */
export function getLeaseDurationUs({ electionTimeoutUsMin, tickUs }: RaftParams): Micros {
  // The first tick of a timeout may occur immediately, so it does not count.
  const guaranteedUs =
    tickUs === null
      ? electionTimeoutUsMin
      : (toTickCount(electionTimeoutUsMin, tickUs) - 1) * tickUs;
  return Math.floor((guaranteedUs * CLOCK_DRIFT_BOUND.to) / CLOCK_DRIFT_BOUND.of);
}

/**
 * False if the lease would have zero length, which happens when the election timeout is a single
 * tick.
 */
export function usesLeaderLease(params: RaftParams): boolean {
  return params.leaderLease && getLeaseDurationUs(params) > 0;
}
