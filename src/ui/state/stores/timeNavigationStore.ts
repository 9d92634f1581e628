/**
 * Time navigation state: the playback loop and the last breakpoint
 * hit. This is view state and is never part of the run or the undo history.
 */
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import type { Micros } from '../../../engine/protocol';
import type { Session } from '../../../session/types';

/** Playback loops between the two markers once both are set. */
export interface LoopMarkers {
  readonly fromUs: Micros | null;
  readonly toUs: Micros | null;
}

/** A loop with both markers set. */
export interface LoopRange {
  readonly fromUs: Micros;
  readonly toUs: Micros;
}

/** The breakpoint that paused playback, as an i18n key with values. */
export interface BreakpointHit {
  readonly key: string;
  readonly values: { readonly [name: string]: string };
  /**
   * The number of events that had run when playback paused. It is valid only while the run's
   * `revision` is unchanged.
   */
  readonly event: number;
  readonly revision: number;
}

export type PlaybackDialogId = 'go' | 'stops' | 'key';

export interface TimeNavigationState {
  readonly loop: LoopMarkers;
  /**
   * While breakpoints are set, playback advances through this object instead of the session, so
   * that it can stop at them.
   */
  readonly gate: Pick<Session, 'advanceTo'> | null;
  /** While a counterexample's story is shown, the step controls move through its steps with this. */
  readonly moveByStep: ((by: 1 | -1) => void) | null;
  /** Set with `moveByStep`. Says why the story has no step in that direction. */
  readonly explainNoStep: ((by: 1 | -1) => string | null) | null;
  readonly stopped: BreakpointHit | null;
  readonly sheet: PlaybackDialogId | null;
}

const NO_LOOP: LoopMarkers = { fromUs: null, toUs: null };

export type TimeNavigationStore = StoreApi<TimeNavigationState>;

export function createTimeNavigationStore(): TimeNavigationStore {
  return createStore<TimeNavigationState>(() => ({
    loop: NO_LOOP,
    gate: null,
    moveByStep: null,
    explainNoStep: null,
    stopped: null,
    sheet: null,
  }));
}

export function togglePlaybackDialog(time: TimeNavigationStore, sheet: PlaybackDialogId): void {
  time.setState((state) => ({ sheet: state.sheet === sheet ? null : sheet }));
}

/** Returns the playback loop's time range, or null unless both its start and end are set. */
export function getPlaybackLoopRange(time: TimeNavigationStore): LoopRange | null {
  const { fromUs, toUs } = time.getState().loop;
  return fromUs === null || toUs === null ? null : { fromUs, toUs };
}

/**
 * Sets the start or end of the playback loop, and clears the other end if the two would be out of
 * order.
 */
export function setLoopMarker(
  time: TimeNavigationStore,
  marker: keyof LoopMarkers,
  us: Micros,
): void {
  const at = Math.max(0, Math.round(us));
  const { loop } = time.getState();
  const other = marker === 'fromUs' ? loop.toUs : loop.fromUs;
  const isOrdered = other === null || (marker === 'fromUs' ? at < other : at > other);
  time.setState({ loop: { ...(isOrdered ? loop : NO_LOOP), [marker]: at } });
}

/** Returns false if there was no loop to clear. */
export function clearPlaybackLoop(time: TimeNavigationStore): boolean {
  if (time.getState().loop === NO_LOOP) return false;
  time.setState({ loop: NO_LOOP });
  return true;
}
