/** Types for the timeline's display settings and for the shapes that it draws. */
import type { EventSymbol, EventSymbolStyle } from '../../narration/key-events/keyEvent';
import type { TimelineNodeStatus } from './nodeStatusHistory';
import type { MessageStyle, Micros } from '../../engine/protocol';
import type { TimeWindow } from './timeWindow';

/** The timeline's size and the bounds of its plot area, in px. */
export interface TimelinePlotArea {
  readonly width: number;
  readonly height: number;
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
  readonly rowPx: number;
  readonly window: TimeWindow;
}

/** The ways in which a message line can end. Each has its own icon. */
export const MESSAGE_LINE_ENDS = [
  'flying',
  'delivered',
  'lost',
  'partition',
  'down',
  'blocked',
  'byHand',
  'waiting',
] as const;
export type MessageLineEnd = (typeof MESSAGE_LINE_ENDS)[number];

/** A kind of message as the user sees it, such as a granted or a rejected vote. */
export interface TimelineMessageKind {
  /** A unique key for this kind of message. */
  readonly key: string;
  readonly type: string;
  readonly face: MessageStyle;
  readonly routine: boolean;
}

export interface TimelineMessageLine {
  readonly sent: number;
  readonly x1: number;
  readonly y1: number;
  /**
   * X coordinate at which a cut link blocks the message and its line turns horizontal. Equal to
   * `x2` if the message is not blocked.
   */
  readonly kneeX: number;
  readonly x2: number;
  readonly y2: number;
  /** X coordinate where the message's wait in the inbox ends. Equal to `x2` if it did not wait. */
  readonly waitsX: number;
  readonly kind: TimelineMessageKind;
  readonly end: MessageLineEnd;
}

export type TimelineEventDotKind = 'timer' | 'written' | 'start' | 'asked';

export interface TimelineEventDot {
  readonly x: number;
  readonly y: number;
  readonly kind: TimelineEventDotKind;
}

export interface NodeStatusSpanMark {
  readonly x1: number;
  readonly x2: number;
  readonly y: number;
  readonly look: TimelineNodeStatus;
  readonly paused: boolean;
}

export interface TimelineKeyEventMark {
  /**
   * X coordinate of the event's time. The icon is drawn at `signX`, which may be shifted to avoid
   * the previous icon.
   */
  readonly x: number;
  readonly signX: number;
  readonly sign: EventSymbol;
  readonly look: EventSymbolStyle;
  /** Y coordinates of the affected nodes. Empty for cluster-wide events. */
  readonly ys: readonly number[];
}

/** A timeline label, placed so that it overlaps no other label and no end of a message line. */
export interface TimelineLabel {
  readonly text: string;
  readonly x: number;
  /** Vertical center of the text. */
  readonly y: number;
  readonly align: 'left' | 'center' | 'right';
  readonly strong: boolean;
  readonly muted: boolean;
  /** True to use a smaller font than the other labels in the same list. */
  readonly small?: boolean;
  /** X coordinate of the event that the label describes. Defaults to `x`. */
  readonly sinceX?: number;
  /** The point that the label's callout line leads to. */
  readonly tie?: { readonly x: number; readonly y: number };
}

/** A histogram of the messages that one node sent. Heights range from 0 to 1. */
export interface NodeTrafficHistogram {
  readonly y: number;
  readonly binPx: number;
  readonly x: number;
  readonly heights: Float32Array;
}

export interface TimelineScene {
  readonly plot: TimelinePlotArea;
  readonly lines: readonly TimelineMessageLine[];
  /** Histograms that replace the message lines when there are too many to draw. */
  readonly bands: readonly NodeTrafficHistogram[];
  readonly dots: readonly TimelineEventDot[];
  readonly spans: readonly NodeStatusSpanMark[];
  readonly marks: readonly TimelineKeyEventMark[];
  /** The labels inside the plot area. The nodes' names are to its left. */
  readonly words: readonly TimelineLabel[];
  readonly names: readonly TimelineLabel[];
  readonly ticks: readonly { readonly x: number; readonly text: string }[];
  readonly playheadX: number;
}

/** The timeline's view settings: visible window, size and formatters. */
export interface TimelineViewOptions {
  readonly window: TimeWindow;
  readonly width: number;
  readonly height: number;
  /** Formats an axis label, given the interval between ticks. */
  readonly axis: (us: Micros, stepUs: Micros, lastUs: Micros) => string;
  /**
   * Formats a term or ballot number, such as "term 2". Returns an empty string if the algorithm has
   * no such numbers.
   */
  readonly attempt: (attempt: number) => string;
}
