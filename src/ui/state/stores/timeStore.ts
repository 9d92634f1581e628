/**
 * Time navigation state: the playback loop, the timeline's visible range and the last breakpoint
 * hit. This is view state and is never part of the run or the undo history.
 */
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import type { Micros } from '../../../engine/protocol';
import type { Session } from '../../../session/types';

/** Playback loops between the two markers once both are set. */
export interface Loop {
  readonly fromUs: Micros | null;
  readonly toUs: Micros | null;
}

/** A loop with both markers set. */
export interface WholeLoop {
  readonly fromUs: Micros;
  readonly toUs: Micros;
}

/** The breakpoint that paused playback, as an i18n key with values. */
export interface Stopped {
  readonly key: string;
  readonly values: { readonly [name: string]: string };
  /** The event count at which playback paused. Valid only for this `revision` of the run. */
  readonly event: number;
  readonly revision: number;
}

interface Window {
  readonly fromUs: Micros;
  readonly spanUs: Micros;
}

export type TimeSheetId = 'go' | 'stops' | 'key';

export interface TimeState {
  readonly loop: Loop;
  /**
   * Advances the playhead instead of the session while breakpoints are set, so that it can stop at
   * them.
   */
  readonly gate: Pick<Session, 'advanceTo'> | null;
  readonly stopped: Stopped | null;
  readonly sheet: TimeSheetId | null;
  /** The timeline's visible range, or null if the timeline is closed or not yet drawn. */
  readonly timelineWindow: Window | null;
  /** A range requested by a share link. The timeline applies it on its next draw. */
  readonly timelineAsked: Window | null;
}

const NO_LOOP: Loop = { fromUs: null, toUs: null };

export type TimeStore = StoreApi<TimeState>;

export function createTime(): TimeStore {
  return createStore<TimeState>(() => ({
    loop: NO_LOOP,
    gate: null,
    stopped: null,
    sheet: null,
    timelineWindow: null,
    timelineAsked: null,
  }));
}

export function showTimeSheet(time: TimeStore, sheet: TimeSheetId): void {
  time.setState((state) => ({ sheet: state.sheet === sheet ? null : sheet }));
}

/** Returns null unless both markers are set. */
export function wholeLoop(time: TimeStore): WholeLoop | null {
  const { fromUs, toUs } = time.getState().loop;
  return fromUs === null || toUs === null ? null : { fromUs, toUs };
}

/** Clears the other marker if the two would be out of order. */
export function markLoop(time: TimeStore, mark: keyof Loop, us: Micros): void {
  const at = Math.max(0, Math.round(us));
  const { loop } = time.getState();
  const other = mark === 'fromUs' ? loop.toUs : loop.fromUs;
  const isRight = other === null || (mark === 'fromUs' ? at < other : at > other);
  time.setState({ loop: { ...(isRight ? loop : NO_LOOP), [mark]: at } });
}

/** Returns false if there was no loop to clear. */
export function clearLoop(time: TimeStore): boolean {
  if (time.getState().loop === NO_LOOP) return false;
  time.setState({ loop: NO_LOOP });
  return true;
}

export function askForWindow(time: TimeStore, [fromMs, toMs]: readonly [number, number]): void {
  const asked = { fromUs: fromMs * 1000, spanUs: (toMs - fromMs) * 1000 };
  time.setState({ timelineAsked: asked });
}

/** The latest time that a document may specify: four hours. */
const LATEST_MS = 14_400_000;

/** Returns the visible range as `[from, to]` for a document, or null if the timeline is closed. */
export function timelineWindowMs(time: TimeStore): readonly [number, number] | null {
  const { timelineWindow, timelineAsked } = time.getState();
  const shown = timelineAsked ?? timelineWindow;
  if (shown === null) return null;
  const { fromUs, spanUs } = shown;
  const fromMs = Math.min(LATEST_MS - 1, Math.round(fromUs) / 1000);
  return [fromMs, Math.min(LATEST_MS, Math.round(fromUs + spanUs) / 1000)];
}
