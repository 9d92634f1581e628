/**
 * Raft's timers. They run in continuous time, or count ticks of the local clock as etcd does
 * (etcd-io/raft, `tickElection`). A wait of n ticks is simulated by a single timer set for the nth
 * tick. Servers do not tick in sync.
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
export const MAX_CLOCK_RATE_RATIO = { of: 11, to: 10 } as const;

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
 * Gives this server's ticks a random offset, so that tick times do not depend on its clock's value.
 * Applies only to tick-based timers.
 */
export function randomizeTickPhase(s: RaftState, ctx: RaftHandlerContext): void {
  const { tickUs } = ctx.params;
  if (tickUs !== null) s.tickedUs = ctx.now - ctx.random.between(0, tickUs - 1);
}

/**
 * Returns the time until this server has ticked `count` more times, in microseconds on its own
 * clock.
 */
function getTimeUntilTick(s: RaftState, count: number, tickUs: Micros, now: Micros): Micros {
  const sinceLastTickUs = (((now - s.tickedUs) % tickUs) + tickUs) % tickUs;
  return count * tickUs - sinceLastTickUs;
}

/** Returns a random election timeout, in microseconds from now. */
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
export function isWithinMinElectionTimeout(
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
export function hasRecentLeaderContact(s: RaftState, now: Micros, params: RaftParams): boolean {
  if (s.role === 'leader') return true;
  const { leaderHint, heardLeaderUs } = s;
  return (
    leaderHint !== null &&
    heardLeaderUs !== null &&
    isWithinMinElectionTimeout(s, heardLeaderUs, now, params)
  );
}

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
export function usesLeaderLease(params: RaftParams): boolean {
  return params.leaderLease && getLeaseDurationUs(params) > 0;
}
