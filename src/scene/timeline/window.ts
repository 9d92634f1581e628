/** The timeline's visible time window: presets, zooming, panning and following the playhead. */
import type { Micros } from '../../engine/protocol';
import { beatsOf } from '../../narration/beats';
import { BEATS } from '../../narration/beat';
import type { Sign } from '../../narration/beat';
import type { RunView } from '../../session/types';

export interface Window {
  readonly fromUs: Micros;
  readonly spanUs: Micros;
}

export type Preset = 'flight' | 'election' | 'run';

/** The window's span ranges from 10 ms to one hour. */
export const LEAST_SPAN_US = 10_000;
export const MOST_SPAN_US = 3_600_000_000;

/** The playhead's position during playback, as a fraction of the window's width. */
export const RIDE = 0.75;
/** Time constant for easing a playhead that starts further right back to its anchor position. */
const EASE_MS = 150;
const FLIGHT_DELAYS = 40;
const EDGE_SHARE = 0.04;

export function clampSpan(spanUs: Micros): Micros {
  return Math.min(MOST_SPAN_US, Math.max(LEAST_SPAN_US, spanUs));
}

function windowOf(fromUs: Micros, spanUs: Micros): Window {
  return { fromUs: Math.max(0, fromUs), spanUs: clampSpan(spanUs) };
}

/**
 * Scales the span by `factor` (2 shows twice as much time), keeping `aroundUs` at the same
 * position.
 */
export function zoomed({ fromUs, spanUs }: Window, factor: number, aroundUs: Micros): Window {
  const span = clampSpan(spanUs * factor);
  const share = (aroundUs - fromUs) / spanUs;
  return windowOf(aroundUs - share * span, span);
}

/** Shifts the window by a fraction of its span. A value of 1 moves it one full window later. */
export function panned({ fromUs, spanUs }: Window, share: number): Window {
  return windowOf(fromUs + share * spanUs, spanUs);
}

/** Returns a window that spans 40 mean network delays, with the playhead at its anchor position. */
function flightWindow(run: RunView): Window {
  const spanUs = clampSpan(FLIGHT_DELAYS * run.delayUs.mean);
  return windowOf(run.playhead.us - RIDE * spanUs, spanUs);
}

const FAULTS: readonly Sign[] = ['crash', 'tear', 'fault'];

/**
 * Returns a window from the last fault before an election to two heartbeat periods after the
 * election ends.
 */
function electionWindow(run: RunView): Window {
  const { us } = run.playhead;
  const { routineUs } = run.algorithm.face.periods(run.params);
  const election = run.elections.findLast(({ startUs }) => startUs <= us);
  const startUs = election?.startUs ?? 0;
  const since = run.elections.findLast((one) => one.endUs !== null && one.endUs <= startUs);
  const fault = beatsOf(run).all.findLast(
    (beat) =>
      beat.us <= startUs &&
      beat.us >= (since?.endUs ?? 0) &&
      FAULTS.includes(BEATS[beat.kind].sign),
  );
  const fromUs = Math.min(startUs, fault?.us ?? startUs);
  const endUs = election?.endUs ?? null;
  // For an election still in progress, the span is chosen to put the playhead at its anchor
  // position.
  const soFarUs = Math.max((us - fromUs) / (RIDE - EDGE_SHARE), FLIGHT_DELAYS * run.delayUs.mean);
  const spanUs = endUs === null ? soFarUs : (endUs + 2 * routineUs - fromUs) / (1 - EDGE_SHARE);
  return windowOf(fromUs - EDGE_SHARE * spanUs, spanUs);
}

/** Returns a preset's window for the run's current state. `runSpanUs` is the leader bar's span. */
export function presetWindow(preset: Preset, run: RunView, runSpanUs: Micros): Window {
  if (preset === 'flight') return flightWindow(run);
  if (preset === 'election') return electionWindow(run);
  return windowOf(0, runSpanUs);
}

/**
 * Eases the playhead's position in the window back to `PLAYHEAD_ANCHOR_FRACTION` within a few
 * tenths of a second.
 */
export function eased(ride: number, elapsedMs: number): number {
  if (ride <= RIDE) return RIDE;
  return RIDE + (ride - RIDE) * Math.max(0, 1 - elapsedMs / EASE_MS);
}

/** Returns a window of the same span with time `us` at the fraction `anchor` of its width. */
export function riding({ spanUs }: Window, us: Micros, ride: number): Window {
  return windowOf(us - ride * spanUs, spanUs);
}

/**
 * Returns a time's position as a fraction of the window. Times outside the window give values below
 * 0 or above 1.
 */
export function shareOf({ fromUs, spanUs }: Window, us: Micros): number {
  return (us - fromUs) / spanUs;
}

/** Moves the window to include `us`, or returns it unchanged if that time is already visible. */
export function withInstant(window: Window, us: Micros): Window {
  const share = shareOf(window, us);
  if (share >= 0 && share <= 1) return window;
  return riding(window, us, share < 0 ? 1 - RIDE : RIDE);
}
