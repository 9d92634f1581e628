/** The time ranges that exports show by default: the election at the playhead. */
import { extent } from 'd3';
import type { Micros } from '../../engine/protocol';
import { getKeyEvents } from '../../narration/key-events/keyEventList';
import type { KeyEventKind } from '../../narration/key-events/keyEvent';
import { findCause } from '../../narration/outcomes/findElection';
import type { RunView } from '../../session/types';
import { ROUND_US, hasRounds } from '../../narration/rounds/rounds';
import { listTimeouts } from './listTimeouts';
import type { Timeout } from './listTimeouts';

export interface TimeWindow {
  readonly fromUs: Micros;
  readonly spanUs: Micros;
}

/** The shortest time range that the timeline can show: 10 ms. */
const MIN_TIME_WINDOW_SPAN_US = 10_000;
const MAX_TIME_WINDOW_SPAN_US = 3_600_000_000;

/** The playhead's position during an unfinished election, as a fraction of the window's width. */
const PLAYHEAD_POSITION_IN_WINDOW = 0.75;
const DELAYS_PER_FLIGHT_WINDOW = 40;
/** Under textbook timing, elections take few delays and have no idle time. */
const ROUNDS_PER_FLIGHT_WINDOW = 10;
const MARGIN_FRACTION = 0.04;
/** The time shown after an election, in mean network delays: enough for the last replies to arrive. */
const DELAYS_AFTER_ELECTION = 3;
/**
 * The timeline shows at most this much time between a fault and the following election, in
 * multiples of the mean network delay.
 */
const MAX_DELAYS_BEFORE_ELECTION = 30;

function clampTimeWindowSpan(spanUs: Micros): Micros {
  return Math.min(MAX_TIME_WINDOW_SPAN_US, Math.max(MIN_TIME_WINDOW_SPAN_US, spanUs));
}

function createWindow(fromUs: Micros, spanUs: Micros): TimeWindow {
  return { fromUs: Math.max(0, fromUs), spanUs: clampTimeWindowSpan(spanUs) };
}

function getDelaysPerWindow(run: RunView): number {
  return hasRounds(run) ? ROUNDS_PER_FLIGHT_WINDOW : DELAYS_PER_FLIGHT_WINDOW;
}

const ELECTION_ACTION_KINDS: readonly KeyEventKind[] = [
  'electionOpened',
  'attempt',
  'joined',
  'ballotDecided',
];

/**
 * Finds the latest election at the playhead. The returned range starts at the fault that caused the
 * election, if any. `endUs` is null while the election is in progress.
 */
function findElectionAtPlayhead(run: RunView) {
  const events = Math.max(1, run.playhead.event);
  const election = run.elections.findLast(({ startEvent }) => startEvent < events);
  if (election === undefined) return { fromUs: 0, startUs: 0, endUs: null };
  return { ...election, fromUs: findCause(run, election).us };
}

/** Returns a window from `fromUs` to `toUs`, or to beyond the playhead if the end is unknown. */
function frameElection(run: RunView, fromUs: Micros, toUs: Micros | null): TimeWindow {
  // While the election is in progress, size the window so that the playhead sits at its usual
  // position.
  const soFarUs = Math.max(
    (run.playhead.us - fromUs) / (PLAYHEAD_POSITION_IN_WINDOW - MARGIN_FRACTION),
    getDelaysPerWindow(run) * run.delayUs.mean,
  );
  const spanUs = toUs === null ? soFarUs : (toUs - fromUs) / (1 - MARGIN_FRACTION);
  return createWindow(fromUs - MARGIN_FRACTION * spanUs, spanUs);
}

/**
 * Returns a window from the last fault before an election to two heartbeat periods after the
 * election ends.
 */
export function getTimeWindowAroundElection(run: RunView): TimeWindow {
  const { routineUs } = run.algorithm.presentation.periods(run.params);
  const { fromUs, endUs } = findElectionAtPlayhead(run);
  // Textbook timing has no heartbeats.
  const afterUs = 2 * (hasRounds(run) ? ROUND_US : routineUs);
  return frameElection(run, fromUs, endUs === null ? null : endUs + afterUs);
}

/**
 * Returns a window that fits the election's messages. It includes the fault that caused the
 * election, unless detecting the fault took so long that the messages would be squeezed together.
 */
export function getElectionWindow(run: RunView): TimeWindow {
  const { fromUs, startUs, endUs } = findElectionAtPlayhead(run);
  const delayUs = run.delayUs.mean;
  const lastUs = endUs ?? run.playhead.us;
  const firstAction = getKeyEvents(run).all.find(
    ({ us, kind, nodes }) =>
      us >= startUs && us <= lastUs && nodes.length > 0 && ELECTION_ACTION_KINDS.includes(kind),
  );
  const actionUs = firstAction?.us ?? endUs ?? fromUs;
  const isWaitShort =
    actionUs - fromUs <= Math.max(lastUs - actionUs, MAX_DELAYS_BEFORE_ELECTION * delayUs);
  // Show extra time before the end if no earlier key event was found, as can happen with a lock
  // service. This leaves room for a few round trips.
  const leadUs = (firstAction === undefined ? 6 : 2) * delayUs;
  const firstUs = isWaitShort ? fromUs : actionUs - leadUs;
  // Under textbook timing, no reply is late, and the usual shortest window would be ten rounds.
  if (hasRounds(run) && endUs !== null)
    return { fromUs: Math.max(0, firstUs), spanUs: endUs + ROUND_US - Math.max(0, firstUs) };
  return frameElection(
    run,
    firstUs,
    endUs === null ? null : endUs + DELAYS_AFTER_ELECTION * delayUs,
  );
}

/**
 * Widens the election's window to show the race of timeouts. It grows by at most its own length on each
 * side, so that the messages stay readable, unless a timeout wins against longer or shorter ones.
 */
export function getTimelineWindow(run: RunView): TimeWindow {
  const { fromUs, spanUs } = getElectionWindow(run);
  const toUs = fromUs + spanUs;
  const race = listTimeouts(run, fromUs, toUs).filter(({ isInRace }) => isInRace);
  const getLength = ({ setUs, dueUs }: Timeout): Micros => dueUs - setUs;
  const winner = race.find(
    (one) =>
      one.isFirst &&
      race.some((other) => other.name === one.name && getLength(other) !== getLength(one)),
  );
  const reachUs = Math.max(spanUs, winner ? 1.5 * getLength(winner) : 0);
  const marginUs = (MARGIN_FRACTION * reachUs) / 2;
  const times = race
    .flatMap(({ setUs, dueUs }) => [Math.max(0, setUs - marginUs), dueUs + marginUs])
    .filter((us) => us >= fromUs - reachUs && us <= toUs + reachUs);
  const [firstUs = fromUs, lastUs = toUs] = extent([fromUs, toUs, ...times]);
  return { fromUs: firstUs, spanUs: lastUs - firstUs };
}
