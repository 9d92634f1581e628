/**
 * Raft's timers. They run in continuous time, or count ticks of the local clock as etcd does
 * (etcd-io/raft, `tickElection`). A wait of n ticks is simulated by a single timer set for the nth
 * tick. Servers do not tick in sync.
 */
import type { Micros } from '../../../engine/protocol';
import type { Ctx, RaftParams, RaftState, TimerName } from './types';

/** Arms the election timer with a new random timeout (Raft §5.2). */
export function resetElectionTimer(s: RaftState, ctx: Ctx): void {
  s.electionTimeoutUs = pickElectionTimeout(s, ctx);
  s.waitingSinceUs = ctx.now;
  ctx.setTimer('election', s.electionTimeoutUs);
}

/** Returns a random election timeout, in microseconds from now. */
export function pickElectionTimeout(s: RaftState, ctx: Ctx): Micros {
  const { electionTimeoutUsMin, electionTimeoutUsMax, tickUs } = ctx.params;
  if (tickUs === null) return ctx.random.between(electionTimeoutUsMin, electionTimeoutUsMax);
  const { least, most } = getElectionTickRange(ctx.params, tickUs);
  return getTimeUntilTick(s, ctx.random.between(least, most), tickUs, ctx.now);
}

/** Sets a timer for a fixed duration, rounded to whole ticks if ticks are enabled. */
export function startTimer(s: RaftState, name: TimerName, us: Micros, ctx: Ctx): void {
  const { tickUs } = ctx.params;
  if (tickUs === null) ctx.setTimer(name, us);
  else ctx.setTimer(name, getTimeUntilTick(s, toTickCount(us, tickUs), tickUs, ctx.now));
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

/** Converts microseconds to the nearest number of ticks, with a minimum of one. */
export function toTickCount(us: Micros, tickUs: Micros): number {
  return Math.max(1, Math.round(us / tickUs));
}

/**
 * Returns the election timeout range in ticks. A configured range of [E, 2E] becomes E to 2E - 1
 * ticks.
 */
export function getElectionTickRange(params: RaftParams, tickUs: Micros) {
  const least = toTickCount(params.electionTimeoutUsMin, tickUs);
  return { least, most: Math.max(least, toTickCount(params.electionTimeoutUsMax, tickUs) - 1) };
}

/**
 * Gives this server's ticks a random offset, so that tick times do not depend on its clock's value.
 * Applies only to tick-based timers.
 */
export function randomizeTickPhase(s: RaftState, ctx: Ctx): void {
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
