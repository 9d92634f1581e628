/**
 * How a person goes through time, beside play and pause: the loop, the window of the timeline, what a
 * breakpoint said. Slow state of the view, never part of the run or of the undo history.
 */
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import type { Micros } from '../../../engine/protocol';
import type { Session } from '../../../session/types';

/** Two marks; play goes from the first to the second again and again once both are set. */
export interface Loop {
  readonly fromUs: Micros | null;
  readonly toUs: Micros | null;
}

/** Both marks set. */
export interface WholeLoop {
  readonly fromUs: Micros;
  readonly toUs: Micros;
}

/** Why the run stands where it stands: a breakpoint, as a key of the page's texts. */
export interface Stopped {
  readonly key: string;
  readonly values: { readonly [name: string]: string };
  /** Events handled where it stopped, in this version of the run. */
  readonly event: number;
  readonly revision: number;
}

/** A window of time. */
interface Window {
  readonly fromUs: Micros;
  readonly spanUs: Micros;
}

export type TimeSheetId = 'go' | 'stops' | 'key';

export interface TimeState {
  readonly loop: Loop;
  /** Moves the playhead on in place of the session while breakpoints are set: it stops at them. */
  readonly gate: Pick<Session, 'advanceTo'> | null;
  readonly stopped: Stopped | null;
  readonly sheet: TimeSheetId | null;
  /** What the timeline shows; null while it is closed or have not been drawn yet. */
  readonly timelineWindow: Window | null;
  /** What a link wants the timeline to show; it takes it when it is drawn next. */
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

/** Opens one of the small sheets, or closes it. */
export function showTimeSheet(time: TimeStore, sheet: TimeSheetId): void {
  time.setState((state) => ({ sheet: state.sheet === sheet ? null : sheet }));
}

/** The loop, once both marks are set. */
export function wholeLoop(time: TimeStore): WholeLoop | null {
  const { fromUs, toUs } = time.getState().loop;
  return fromUs === null || toUs === null ? null : { fromUs, toUs };
}

/** Sets one mark; where the other would no longer be on its side, it is taken away. */
export function markLoop(time: TimeStore, mark: keyof Loop, us: Micros): void {
  const at = Math.max(0, Math.round(us));
  const { loop } = time.getState();
  const other = mark === 'fromUs' ? loop.toUs : loop.fromUs;
  const isRight = other === null || (mark === 'fromUs' ? at < other : at > other);
  time.setState({ loop: { ...(isRight ? loop : NO_LOOP), [mark]: at } });
}

/** Takes both marks away; false if there was none. */
export function clearLoop(time: TimeStore): boolean {
  if (time.getState().loop === NO_LOOP) return false;
  time.setState({ loop: NO_LOOP });
  return true;
}

/** The timeline are to show this window of time, from and to, ms. */
export function askForWindow(time: TimeStore, [fromMs, toMs]: readonly [number, number]): void {
  const asked = { fromUs: fromMs * 1000, spanUs: (toMs - fromMs) * 1000 };
  time.setState({ timelineAsked: asked });
}

/** The latest instant a document may name, ms: four hours. */
const LATEST_MS = 14_400_000;

/** What the timeline shows as a document holds it, from and to, in ms; null while it is closed. */
export function timelineWindowMs(time: TimeStore): readonly [number, number] | null {
  const { timelineWindow, timelineAsked } = time.getState();
  const shown = timelineAsked ?? timelineWindow;
  if (shown === null) return null;
  const { fromUs, spanUs } = shown;
  const fromMs = Math.min(LATEST_MS - 1, Math.round(fromUs) / 1000);
  return [fromMs, Math.min(LATEST_MS, Math.round(fromUs + spanUs) / 1000)];
}
