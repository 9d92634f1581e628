/** The timeline's visible time window: presets, zooming, panning and following the playhead. */
import type { Micros } from '../../engine/protocol';
import { getKeyEvents } from '../../narration/key-events/keyEventList';
import { KEY_EVENT_KINDS } from '../../narration/key-events/keyEvent';
import type { EventSymbol, KeyEventKind } from '../../narration/key-events/keyEvent';
import type { RunView } from '../../session/types';
import { ROUND_US, hasRounds } from '../../narration/rounds/rounds';

export interface TimeWindow {
  readonly fromUs: Micros;
  readonly spanUs: Micros;
}

export type TimeWindowPreset = 'flight' | 'election' | 'run';

/** The shortest time range that the timeline can show: 10 ms. */
export const MIN_TIME_WINDOW_SPAN_US = 10_000;
export const MAX_TIME_WINDOW_SPAN_US = 3_600_000_000;

/** The playhead's position during playback, as a fraction of the window's width. */
export const PLAYHEAD_POSITION_IN_WINDOW = 0.75;
/**
 * Time constant of the animation that moves the playhead back to its usual position in the
 * timeline.
 */
const EASE_MS = 150;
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

export function clampTimeWindowSpan(spanUs: Micros): Micros {
  return Math.min(MAX_TIME_WINDOW_SPAN_US, Math.max(MIN_TIME_WINDOW_SPAN_US, spanUs));
}

function createWindow(fromUs: Micros, spanUs: Micros): TimeWindow {
  return { fromUs: Math.max(0, fromUs), spanUs: clampTimeWindowSpan(spanUs) };
}

/**
 * Scales the span by `factor` (2 shows twice as much time), keeping `aroundUs` at the same
 * position.
 */
export function zoomTimeWindow(
  { fromUs, spanUs }: TimeWindow,
  factor: number,
  aroundUs: Micros,
): TimeWindow {
  const span = clampTimeWindowSpan(spanUs * factor);
  const fraction = (aroundUs - fromUs) / spanUs;
  return createWindow(aroundUs - fraction * span, span);
}

/** Shifts the window by a fraction of its span. A value of 1 moves it one full window later. */
export function panTimeWindow({ fromUs, spanUs }: TimeWindow, fraction: number): TimeWindow {
  return createWindow(fromUs + fraction * spanUs, spanUs);
}

function getDelaysPerWindow(run: RunView): number {
  return hasRounds(run) ? ROUNDS_PER_FLIGHT_WINDOW : DELAYS_PER_FLIGHT_WINDOW;
}

/**
 * Returns the length of a time window in which individual messages are easy to follow.
 */
export function getMessageLevelTimeSpanUs(run: RunView): Micros {
  return clampTimeWindowSpan(getDelaysPerWindow(run) * run.delayUs.mean);
}

function getFlightWindow(run: RunView): TimeWindow {
  const spanUs = getMessageLevelTimeSpanUs(run);
  return createWindow(run.playhead.us - PLAYHEAD_POSITION_IN_WINDOW * spanUs, spanUs);
}

const FAULT_KINDS: readonly EventSymbol[] = ['crash', 'partition', 'fault'];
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
  const { us } = run.playhead;
  const election = run.elections.findLast(({ startUs }) => startUs <= us);
  const startUs = election?.startUs ?? 0;
  const since = run.elections.findLast((one) => one.endUs !== null && one.endUs <= startUs);
  const fault = getKeyEvents(run).all.findLast(
    (keyEvent) =>
      keyEvent.us <= startUs &&
      keyEvent.us >= (since?.endUs ?? 0) &&
      FAULT_KINDS.includes(KEY_EVENT_KINDS[keyEvent.kind].symbol),
  );
  return {
    fromUs: Math.min(startUs, fault?.us ?? startUs),
    startUs,
    endUs: election?.endUs ?? null,
  };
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
function getElectionWindow(run: RunView): TimeWindow {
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
  return frameElection(
    run,
    isWaitShort ? fromUs : actionUs - leadUs,
    endUs === null ? null : endUs + DELAYS_AFTER_ELECTION * delayUs,
  );
}

/**
 * Returns the time window for a zoom preset. `runSpanUs` is the length of the window that shows the
 * whole run.
 */
export function getPresetTimeWindow(
  preset: TimeWindowPreset,
  run: RunView,
  runSpanUs: Micros,
): TimeWindow {
  if (preset === 'flight') return getFlightWindow(run);
  if (preset === 'election') return getElectionWindow(run);
  return createWindow(0, runSpanUs);
}

/**
 * Eases the playhead's position in the window back to `PLAYHEAD_POSITION_IN_WINDOW` within a few
 * tenths of a second.
 */
export function easePlayheadPositionInWindow(anchor: number, elapsedMs: number): number {
  if (anchor <= PLAYHEAD_POSITION_IN_WINDOW) return PLAYHEAD_POSITION_IN_WINDOW;
  return (
    PLAYHEAD_POSITION_IN_WINDOW +
    (anchor - PLAYHEAD_POSITION_IN_WINDOW) * Math.max(0, 1 - elapsedMs / EASE_MS)
  );
}

/** Returns a window of the same span with time `us` at the fraction `anchor` of its width. */
export function alignWindowToPlayhead(
  { spanUs }: TimeWindow,
  us: Micros,
  anchor: number,
): TimeWindow {
  return createWindow(us - anchor * spanUs, spanUs);
}

/**
 * Returns a time's position as a fraction of the window. Times outside the window give values below
 * 0 or above 1.
 */
export function getFractionOfTimeWindow({ fromUs, spanUs }: TimeWindow, us: Micros): number {
  return (us - fromUs) / spanUs;
}

/** Moves the window to include `us`, or returns it unchanged if that time is already visible. */
export function scrollTimeIntoView(window: TimeWindow, us: Micros): TimeWindow {
  const fraction = getFractionOfTimeWindow(window, us);
  if (fraction >= 0 && fraction <= 1) return window;
  return alignWindowToPlayhead(
    window,
    us,
    fraction < 0 ? 1 - PLAYHEAD_POSITION_IN_WINDOW : PLAYHEAD_POSITION_IN_WINDOW,
  );
}
