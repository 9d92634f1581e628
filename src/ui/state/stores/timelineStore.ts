/**
 * The timeline's React state. The visible range changes on every frame, so `TimelineController`
 * owns it and copies it here only a few times per second.
 */
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import type { TimelineMessageKind } from '../../../drawing/timeline/messageClassifier';
import type { TimelineHit } from '../../../drawing/timeline/timelineHitTest';
import type { TimeWindowPreset } from '../../../drawing/timeline/timeWindow';

export interface TimelineLaneEvent {
  readonly lane: number;
  readonly event: number;
}

export interface TimelineState {
  /** The preset that set the visible range, or null after a manual zoom or pan. */
  readonly preset: TimeWindowPreset | null;
  /** The keys of the hidden message kinds. */
  readonly hidden: ReadonlySet<string>;
  /** The selected event, whose causes and effects are highlighted. */
  readonly event: TimelineLaneEvent | null;
  /** The position of the keyboard cursor. */
  readonly cursor: TimelineLaneEvent | null;
  readonly pointed: TimelineHit | null;
  /** While true, the timeline shows its keyboard hints. */
  readonly hasKeyboardFocus: boolean;
  /** Whether the list of events in the visible range is shown. */
  readonly list: boolean;
  /** The message kinds seen so far. */
  readonly kinds: readonly TimelineMessageKind[];
  /** The start of the timeline's visible range. This copy can lag slightly behind the drawing. */
  readonly fromUs: number;
  readonly spanUs: number;
  /** True if there are too many messages to draw individually, so that bars are drawn instead. */
  readonly dense: boolean;
  /** Playback continues until this message is delivered or dropped. */
  readonly following: number | null;
  /** The height set with the divider, or null for the default. */
  readonly heightPx: number | null;
}

export type TimelineStore = StoreApi<TimelineState>;

export function createTimelineStore(): TimelineStore {
  return createStore<TimelineState>(() => ({
    preset: 'election',
    hidden: new Set<string>(),
    event: null,
    cursor: null,
    pointed: null,
    hasKeyboardFocus: false,
    list: false,
    kinds: [],
    fromUs: 0,
    spanUs: 400_000,
    dense: false,
    following: null,
    heightPx: null,
  }));
}

export function setMessageKindVisible(
  timeline: TimelineStore,
  key: string,
  isVisible: boolean,
): void {
  timeline.setState(({ hidden }) => {
    const next = new Set(hidden);
    if (isVisible) next.delete(key);
    else next.add(key);
    return { hidden: next };
  });
}

/** Clears references to events that may no longer exist after the run changes. */
export function clearTimelineEventReferences(timeline: TimelineStore): void {
  timeline.setState({ event: null, cursor: null, pointed: null, following: null });
}
