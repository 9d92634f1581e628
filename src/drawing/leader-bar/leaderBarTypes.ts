/** Types for the leader bar's layout. Positions are in px. */
import type { TranslatablePhrase, Micros } from '../../engine/protocol';
import type {
  EventSymbol,
  EventSymbolStyle,
  KeyEventKind,
} from '../../narration/key-events/keyEvent';
import type { StatusBarLayout } from './statusBarLayout';

/** A key event to mark on the leader bar. */
export interface KeyEventMarker {
  readonly kind: EventSymbol;
  /** Several kinds of key event share one symbol. `expected` is an expected violation. */
  readonly eventKind?: KeyEventKind | 'expected';
  readonly us: Micros;
  /** The position to seek to for this marker, as the number of simulation events processed. */
  readonly event: number;
  /** True if the marker must keep its own icon when nearby markers are merged into a group. */
  readonly always: boolean;
  readonly phrase: TranslatablePhrase;
}

/** One icon in a group of merged event markers, with the number of events that it represents. */
export interface MarkerGroupIcon {
  readonly kind: EventSymbol;
  readonly look: EventSymbolStyle;
  readonly count: number;
  /** Offset from the center of the group's first icon, in px. */
  readonly dx: number;
  /** True if the count is shown after the icon. */
  readonly counted: boolean;
}

export interface KeyEventMarkerGroup {
  readonly x: number;
  /**
   * The icons to draw. Each severe kind of event has its own icon, most severe first, and the
   * remaining events share one.
   */
  readonly signs: readonly MarkerGroupIcon[];
  /** The key events in this group, in order. */
  readonly moments: readonly KeyEventMarker[];
  /** The space for a label after the icons: its offset from `x`, and its width. */
  readonly labelSpace: { readonly dx: number; readonly width: number };
}

export interface TimeAxisTick {
  readonly x: number;
  readonly us: Micros;
}

export interface LeaderBarLayout {
  readonly bar: StatusBarLayout;
  readonly marks: readonly KeyEventMarkerGroup[];
  readonly ticks: readonly TimeAxisTick[];
}

/** Converts a time to an x coordinate in px. */
export type TimeToPixelScale = (us: Micros) => number;
