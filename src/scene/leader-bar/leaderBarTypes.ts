/** Types for the leader bar's input and its computed layout. Positions are in px. */
import type { NodeId, TranslatablePhrase, Micros } from '../../engine/protocol';
import type { EventSymbol, EventSymbolStyle, KeyEventKind } from '../../narration/keyEvent';
import type { LeadershipPeriod, LeadershipClaim } from '../../session/types';

/** A key event to mark on the leader bar. */
export interface KeyEventMarker {
  readonly kind: EventSymbol;
  /** Several kinds of key event share one symbol. */
  readonly eventKind?: KeyEventKind;
  readonly us: Micros;
  /** The seek target: the number of events handled once the key event has happened. */
  readonly event: number;
  /** True if the marker must keep its own icon when nearby markers are merged into a group. */
  readonly always: boolean;
  readonly phrase: TranslatablePhrase;
}

export interface LeaderBarInput {
  readonly reigns: readonly LeadershipPeriod[];
  readonly selfBeliefs: readonly LeadershipClaim[];
  readonly moments: readonly KeyEventMarker[];
  readonly spanUs: Micros;
  /** The end of the simulated part of the run. A name is shown only if it fits before this time. */
  readonly frontierUs: Micros;
  readonly widthPx: number;
  /** Returns whether overlapping leaders can each make decisions. If omitted, they can. */
  readonly canBothLead?: (reigns: readonly LeadershipPeriod[]) => boolean;
  /** Node IDs in list order, which determines each leader's color and pattern. */
  readonly nodes: readonly NodeId[];
}

/**
 * A piece of a leadership period. If `rows` is above 1, several periods overlap and share the bar's
 * height.
 */
export interface LeadershipBand {
  readonly node: NodeId;
  readonly attempt: number;
  readonly x: number;
  readonly width: number;
  readonly row: number;
  readonly rows: number;
  /** Color index, from 1 to 6. */
  readonly tint: number;
  /** Fill pattern index, from 0 (none) to 3. */
  readonly pattern: number;
  /** Start and end of the whole leadership period. `toUs` is null while the period is ongoing. */
  readonly fromUs: Micros;
  readonly toUs: Micros | null;
  /** The leader's name, set only on the one piece of each period that has space for it. */
  readonly label: string | null;
  /**
   * True if the band has space for the text that says the node leads, in addition to the node's
   * name.
   */
  readonly said: boolean;
}

/**
 * A period with several simultaneous leaders. It gets one label, because the individual bands are
 * too short for names.
 */
export interface LeaderOverlap {
  /** The leaders, with the most recent last. */
  readonly nodes: readonly NodeId[];
  /** True if only the last leader can make decisions, and the others are stale. */
  readonly outdated: boolean;
  readonly x: number;
  readonly width: number;
  /** Null while the overlap is ongoing. */
  readonly toUs: Micros | null;
  /** True if there is space for explanatory text as well as the names. */
  readonly said: boolean;
}

/** A period without an established leader. */
export interface LeaderlessGap {
  readonly x: number;
  readonly width: number;
  /** Start and end of the leaderless period. `toUs` is null while it is ongoing. */
  readonly fromUs: Micros;
  readonly toUs: Micros | null;
  /** True if there is space for the "no leader" label. */
  readonly said: boolean;
}

/** A region of the bar where leaders change too quickly to be drawn individually. */
export interface LeaderChurnRegion {
  readonly x: number;
  readonly width: number;
  /** Number of leadership periods that start in the region. */
  readonly count: number;
}

/** A period in which a node believes it leads but is not the established leader. */
export interface SelfDeclaredLeaderLine {
  readonly node: NodeId;
  readonly x: number;
  readonly width: number;
  readonly row: number;
}

/** One icon in a marker group, with the number of key events it represents. */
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
  /** One icon per severe kind, most severe first, then one for all other kinds. */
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
  readonly bands: readonly LeadershipBand[];
  readonly shared: readonly LeaderOverlap[];
  readonly gaps: readonly LeaderlessGap[];
  readonly crowds: readonly LeaderChurnRegion[];
  readonly lines: readonly SelfDeclaredLeaderLine[];
  readonly marks: readonly KeyEventMarkerGroup[];
  readonly ticks: readonly TimeAxisTick[];
}

/** Converts a time to an x coordinate in px. */
export type TimeToPixelScale = (us: Micros) => number;
