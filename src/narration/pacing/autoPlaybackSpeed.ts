/**
 * Computes the Auto playback speed, in virtual ms per wall-clock second, and the reason for it. The
 * speed is a pure function of the run and the time, so it is the same when playing forward,
 * backward or scrubbing.
 */
import type { Micros } from '../../engine/protocol';
import { getStatusAfter } from '../../measure/statusHistory';
import type { RunView } from '../../session/types';
import { getRunHistory } from '../runHistoryIndex';
import { hasNotableMessageInFlight } from '../key-events/notableEvents';
import { hasRounds } from '../rounds/rounds';
import { isFoldedEvent } from '../steps/foldedEvents';
import { findWorkingLeader } from '../cluster-status/workingLeader';

/**
 * The speeds the user can choose: a 1-2-5 series from 1 to 100,000 virtual ms per wall-clock
 * second.
 */
export const SELECTABLE_PLAYBACK_SPEEDS: readonly number[] = [
  1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000, 20_000, 50_000, 100_000,
];

/** The speeds under textbook timing, in message delays per second. */
const ROUND_PLAYBACK_SPEEDS: readonly number[] = [0.1, 0.2, 0.5, 1, 2, 5, 10];
/** Under textbook timing, Auto playback shows each round for this many seconds. */
const PLAYBACK_SECONDS_PER_ROUND = 2;

export function getSelectableSpeeds(run: RunView): readonly number[] {
  return hasRounds(run) ? ROUND_PLAYBACK_SPEEDS : SELECTABLE_PLAYBACK_SPEEDS;
}

/** While the cluster is idle, Auto playback shows one heartbeat interval in this many seconds. */
const PLAYBACK_SECONDS_PER_HEARTBEAT = 1;
/**
 * While there is no leader, Auto playback shows the longest failure detection timeout in this many
 * seconds.
 */
export const PLAYBACK_SECONDS_PER_DETECTION_TIMEOUT = 4;
/** A lock can stay unavailable for a minute. Auto playback shows that wait in this many seconds. */
const PLAYBACK_SECONDS_PER_HANDOVER = 7;
/**
 * Auto playback slows down so that even the fastest non-routine message is visible for this many
 * seconds.
 */
export const PLAYBACK_SECONDS_PER_MESSAGE = 0.4;
/**
 * A message stops slowing playback once it has been in flight for this multiple of the mean network
 * delay.
 */
export const MAX_MESSAGE_DELAYS_IN_SLOW_MOTION = 3;
/**
 * While there is a leader, playback slows down for only this many election attempts per node. A
 * node that is cut off retries forever, and its later attempts show nothing new.
 */
export const MAX_FAILED_ELECTIONS_IN_SLOW_MOTION = 2;
/**
 * Wall-clock seconds in which a rising speed covers 95% of the way to its target. Slowing down is
 * immediate.
 */
export const PLAYBACK_SPEED_EASE_SECONDS = 0.3;

/** The Auto speed stays within these bounds regardless of the scenario's timing. */
const MIN_SPEED = 0.01;
const MAX_SPEED = 100_000;

export interface AutoPlaybackSpeed {
  readonly msPerSecond: number;
  /** The translation key of the explanation shown next to the playback speed. */
  readonly why: 'default' | 'paceElection' | 'paceMessage' | 'paceHeld';
}

/**
 * Returns the automatic playback speed at `us`: the slowest that any activity calls for. The run
 * must already be simulated up to `us`.
 */
export function computeAutoPlaybackSpeed(run: RunView, us: Micros): AutoPlaybackSpeed {
  if (hasRounds(run)) return { msPerSecond: 1 / PLAYBACK_SECONDS_PER_ROUND, why: 'default' };
  const { routineUs, detectionUs, handoverUs = 0 } = run.algorithm.presentation.periods(run.params);
  const quietUs = Math.max(
    routineUs / PLAYBACK_SECONDS_PER_HEARTBEAT,
    handoverUs > 0 && isLockChangingHands(run, us) ? handoverUs / PLAYBACK_SECONDS_PER_HANDOVER : 0,
  );
  const quiet = clampSpeed(quietUs / 1000);
  const election = isElectionInProgress(run, us)
    ? clampSpeed(detectionUs / 1000 / PLAYBACK_SECONDS_PER_DETECTION_TIMEOUT)
    : MAX_SPEED;
  const slowest = Math.min(quiet, election);
  const flight = clampSpeed(getShortestFlightUs(run) / 1000 / PLAYBACK_SECONDS_PER_MESSAGE);
  const history = getRunHistory(run);
  const isHeld = history.holding.at(us).length > 0;
  const shouldSlowForMessages =
    history.futileAttempts.at(us) <= MAX_FAILED_ELECTIONS_IN_SLOW_MOTION;
  if (
    flight < slowest &&
    shouldSlowForMessages &&
    hasNotableMessageInFlight(
      run,
      us,
      MAX_MESSAGE_DELAYS_IN_SLOW_MOTION * run.delayUs.mean,
      isFoldedEvent,
    )
  ) {
    return { msPerSecond: flight, why: isHeld ? 'paceHeld' : 'paceMessage' };
  }
  const why = election < quiet ? 'paceElection' : 'default';
  return { msPerSecond: slowest, why: isHeld ? 'paceHeld' : why };
}

/** Returns true if the master works, but no client works as the primary. */
function isLockChangingHands(run: RunView, us: Micros): boolean {
  const events = run.trace.countAt(us);
  const { working } = getStatusAfter(run.statusChanges, events);
  return working === null && findWorkingLeader(run, events) !== null;
}

function clampSpeed(msPerSecond: number): number {
  return msPerSecond > MIN_SPEED ? Math.min(msPerSecond, MAX_SPEED) : MIN_SPEED;
}

/**
 * Returns the shortest message delay to slow down for. The lower bound keeps a minimum delay near 0
 * from stalling playback.
 */
function getShortestFlightUs({ delayUs }: RunView): Micros {
  return Math.max(delayUs.min, delayUs.mean / 4);
}

/**
 * Returns true if there is neither a working leader nor a split brain, and some candidate is up and
 * not paused, so that its timers run.
 */
function isElectionInProgress(run: RunView, us: Micros): boolean {
  const history = getRunHistory(run);
  const events = run.trace.countAt(us);
  const isSplit = getStatusAfter(run.statusChanges, events).conflicting.length > 0;
  if (isSplit || findWorkingLeader(run, events) !== null) return false;
  return run.world.candidates.some((id) => {
    const { up, paused } = history.node(id);
    return up.at(us) && !paused.at(us);
  });
}

/**
 * Returns the speed after easing from `before` toward `target` for `seconds` of wall-clock time.
 * Slowing down is immediate, because a message could otherwise arrive before playback had slowed
 * enough to show it.
 */
export function easePlaybackSpeed(before: number, target: number, seconds: number): number {
  if (target <= before) return target;
  const share = 1 - Math.exp((-3 * seconds) / PLAYBACK_SPEED_EASE_SECONDS);
  const speed = before + (target - before) * share;
  return speed > target * 0.98 ? target : speed;
}

/**
 * When searching backward in time, this many events are examined one by one before skipping to the
 * previous state change.
 */
const LOOKBACK_EVENTS_PER_JUMP = 48;
/** After skipping back this many times, the backward search assumes a constant playback speed. */
const MAX_LOOKBACK_JUMPS = 4;

/**
 * Returns the simulated time that Auto playback showed `seconds` before reaching `us`, ignoring
 * easing. The result is at least 0 and never decreases as `us` grows, so an expired caption never
 * reappears.
 */
export function findSimulationTimeSecondsEarlier(
  run: RunView,
  us: Micros,
  seconds: number,
): Micros {
  let at = us;
  let left = seconds;
  for (let seen = 1; seen <= LOOKBACK_EVENTS_PER_JUMP * MAX_LOOKBACK_JUMPS; seen++) {
    const from =
      seen % LOOKBACK_EVENTS_PER_JUMP === 0 ? getLastFactUs(run, at) : getPreviousEventUs(run, at);
    const usPerSecond = computeAutoPlaybackSpeed(run, from).msPerSecond * 1000;
    if (at - from >= left * usPerSecond) return at - left * usPerSecond;
    if (from === 0) return 0;
    left -= (at - from) / usPerSecond;
    at = from;
  }
  return Math.max(0, at - left * computeAutoPlaybackSpeed(run, at).msPerSecond * 1000);
}

/**
 * Returns the time of the last recorded state change before `us`. Other events barely affect the
 * playback speed, so they can be skipped.
 */
function getLastFactUs(run: RunView, us: Micros): Micros {
  const { facts } = run;
  const fact = facts[getRunHistory(run).factsBefore(Math.ceil(us)) - 1];
  return fact?.us ?? 0;
}

/** Returns the time of the last event before `us`, or 0 if there is none. */
function getPreviousEventUs({ trace }: RunView, us: Micros): Micros {
  const count = trace.countAt(Math.ceil(us) - 1);
  return count === 0 ? 0 : trace.timeUs(count - 1);
}
