/**
 * Computes the Auto playback speed, in virtual ms per wall-clock second, and the reason for it. The
 * speed is a pure function of the run and the time, so it is the same when playing forward,
 * backward or scrubbing.
 */
import type { Micros } from '../engine/protocol';
import type { RunView } from '../session/types';
import { chronicleOf } from './chronicle';
import { storyInFlight } from './story';

/**
 * The speeds the user can choose: a 1-2-5 series from 1 to 100,000 virtual ms per wall-clock
 * second.
 */
export const PACES: readonly number[] = [
  1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000, 20_000, 50_000, 100_000,
];

/** Wall-clock seconds that one period of routine traffic takes while the cluster is idle. */
export const QUIET_SECONDS = 1;
/** Wall-clock seconds that the longest failure detection timeout takes while there is no leader. */
export const DETECTION_SECONDS = 8;
/** Wall-clock seconds that the shortest possible flight of a notable message takes. */
export const FLIGHT_SECONDS = 0.6;
/** A message that has been in flight for this many mean delays no longer slows playback. */
export const SLOW_DELAYS = 3;
/**
 * While there is a leader, only this many attempts by one node slow playback. A node that is cut
 * off from the leader retries forever, and later attempts show nothing new.
 */
export const IDLE_TRIES = 2;
/**
 * Wall-clock seconds in which a rising speed covers 95% of the way to its target. Slowing down is
 * immediate.
 */
export const EASE_SECONDS = 0.3;

/** The Auto speed stays within these bounds regardless of the scenario's timing. */
const SLOWEST = 0.01;
const FASTEST = 100_000;

export interface AutoPace {
  readonly msPerSecond: number;
  /** Narration text key of the reason that is shown next to the speed. */
  readonly why: 'paceQuiet' | 'paceElection' | 'paceMessage' | 'paceHeld';
}

/** Returns the slowest Auto speed that applies at `us`, which must not be beyond the frontier. */
export function autoPace(run: RunView, us: Micros): AutoPace {
  const { routineUs, detectionUs } = run.algorithm.face.periods(run.params);
  const quiet = bounded(routineUs / 1000 / QUIET_SECONDS);
  const election = electionIsOn(run, us)
    ? bounded(detectionUs / 1000 / DETECTION_SECONDS)
    : FASTEST;
  const slowest = Math.min(quiet, election);
  const flight = bounded(shortestUs(run) / 1000 / FLIGHT_SECONDS);
  const chronicle = chronicleOf(run);
  const isHeld = chronicle.holding.at(us).length > 0;
  const isWorthIt = chronicle.idleTries.at(us) <= IDLE_TRIES;
  if (flight < slowest && isWorthIt && storyInFlight(run, us, SLOW_DELAYS * run.delayUs.mean)) {
    return { msPerSecond: flight, why: isHeld ? 'paceHeld' : 'paceMessage' };
  }
  const why = election < quiet ? 'paceElection' : 'paceQuiet';
  return { msPerSecond: slowest, why: isHeld ? 'paceHeld' : why };
}

function bounded(msPerSecond: number): number {
  return msPerSecond > SLOWEST ? Math.min(msPerSecond, FASTEST) : SLOWEST;
}

/**
 * Returns the shortest message delay to slow down for. The lower bound keeps a minimum delay near 0
 * from stalling playback.
 */
function shortestUs({ delayUs }: RunView): Micros {
  return Math.max(delayUs.min, delayUs.mean / 4);
}

/**
 * Returns true if there is no established leader and some candidate is up and not paused, so that
 * its timers run.
 */
function electionIsOn(run: RunView, us: Micros): boolean {
  const chronicle = chronicleOf(run);
  if (chronicle.seats.at(us).length > 0) return false;
  return run.world.candidates.some((id) => {
    const { up, paused } = chronicle.node(id);
    return up.at(us) && !paused.at(us);
  });
}

/**
 * Returns the speed after easing from `before` toward `target` for `seconds` of wall-clock time.
 * Slowing down is immediate, because a message could otherwise arrive before playback had slowed
 * enough to show it.
 */
export function eased(before: number, wanted: number, seconds: number): number {
  if (wanted <= before) return wanted;
  const share = 1 - Math.exp((-3 * seconds) / EASE_SECONDS);
  const pace = before + (wanted - before) * share;
  return pace > wanted * 0.98 ? wanted : pace;
}

/**
 * When rewinding, this many events are visited one by one before jumping to the last fact before
 * them.
 */
const LOOKBACK_EACH = 48;
/** After this many jumps, rewinding assumes a constant speed. */
const LOOKBACK_LEAPS = 4;

/**
 * Returns the virtual time (at least 0) from which Auto playback, without easing, takes `seconds`
 * of wall-clock time to reach `us`. The result never decreases as `us` grows, so an expired caption
 * never reappears.
 */
export function secondsBefore(run: RunView, us: Micros, seconds: number): Micros {
  let at = us;
  let left = seconds;
  for (let seen = 1; seen <= LOOKBACK_EACH * LOOKBACK_LEAPS; seen++) {
    const from = seen % LOOKBACK_EACH === 0 ? lastFactUs(run, at) : previousEventUs(run, at);
    const usPerSecond = autoPace(run, from).msPerSecond * 1000;
    if (at - from >= left * usPerSecond) return at - left * usPerSecond;
    if (from === 0) return 0;
    left -= (at - from) / usPerSecond;
    at = from;
  }
  return Math.max(0, at - left * autoPace(run, at).msPerSecond * 1000);
}

/**
 * Returns the time of the last fact before `us`. Events without facts barely change the speed, so
 * they can be skipped.
 */
function lastFactUs(run: RunView, us: Micros): Micros {
  const { facts } = run;
  const fact = facts[chronicleOf(run).factsBefore(Math.ceil(us)) - 1];
  return fact?.us ?? 0;
}

/** Returns the time of the last event before `us`, or 0 if there is none. */
function previousEventUs({ trace }: RunView, us: Micros): Micros {
  const count = trace.countAt(Math.ceil(us) - 1);
  return count === 0 ? 0 : trace.timeUs(count - 1);
}
