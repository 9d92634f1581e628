/** Types for the leader bar's input and its computed layout. Positions are in px. */
import type { NodeId, TranslatablePhrase, Micros } from '../../engine/protocol';
import type { EventSymbol, EventSymbolStyle, KeyEventKind } from '../../narration/keyEvent';
import type { LeadershipPeriod, LeadershipClaim } from '../../session/types';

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

export interface LeaderBarInput {
  readonly leadershipPeriods: readonly LeadershipPeriod[];
  readonly selfBeliefs: readonly LeadershipClaim[];
  readonly moments: readonly KeyEventMarker[];
  readonly spanUs: Micros;
  /**
   * The latest simulated time. A leader's name is drawn only if it fits to the left of this time.
   */
  readonly frontierUs: Micros;
  readonly widthPx: number;
  /** True under textbook timing, where announcing the winner takes a visible share of the run. */
  readonly hasRounds?: boolean;
  /**
   * Returns whether leaders with overlapping periods can each make decisions. Treated as true if
   * omitted.
   */
  readonly canBothLead?: (leadershipPeriods: readonly LeadershipPeriod[]) => boolean;
  /** The nodes whose claims to leadership are drawn. */
  readonly nodes: readonly NodeId[];
}

/**
 * One rectangle on the leader bar, showing all or part of a node's leadership period. If `rows` is
 * above 1, simultaneous leaders share the bar's height.
 */
export interface LeadershipBand {
  readonly node: NodeId;
  readonly attempt: number;
  readonly x: number;
  readonly width: number;
  readonly row: number;
  readonly rows: number;
  /** Start time of the whole leadership period, which may be drawn in several pieces. */
  readonly fromUs: Micros;
  readonly toUs: Micros | null;
  /**
   * The leader's name, or null if this piece shows no name. Only one piece of each leadership
   * period is labeled.
   */
  readonly label: string | null;
  /** True if there is space to say that the node leads, rather than only its name. */
  readonly said: boolean;
}

/**
 * A period with several simultaneous leaders. They share one label, because each leader's strip of
 * the bar is too thin for a name.
 */
export interface SimultaneousLeadersRegion {
  /** The leaders, with the most recent last. */
  readonly nodes: readonly NodeId[];
  /** True if only the last leader can make decisions, and the others are stale. */
  readonly outdated: boolean;
  readonly x: number;
  readonly width: number;
  /** The time at which the overlap ended, or null if it is ongoing. */
  readonly toUs: Micros | null;
  /** True if there is space for explanatory text as well as the names. */
  readonly said: boolean;
}

/** A period without an established leader. */
export interface LeaderlessGap {
  readonly x: number;
  readonly width: number;
  /** The time at which the leaderless period began. */
  readonly fromUs: Micros;
  readonly toUs: Micros | null;
  /** True if there is space for the "no leader" label. */
  readonly said: boolean;
  /** The node that has won and is announcing it, and where the label that says so ends. */
  readonly winner?: { readonly node: NodeId; readonly endX: number };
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
  readonly bands: readonly LeadershipBand[];
  readonly shared: readonly SimultaneousLeadersRegion[];
  readonly gaps: readonly LeaderlessGap[];
  readonly crowds: readonly LeaderChurnRegion[];
  readonly lines: readonly SelfDeclaredLeaderLine[];
  readonly marks: readonly KeyEventMarkerGroup[];
  readonly ticks: readonly TimeAxisTick[];
}

/** Converts a time to an x coordinate in px. */
export type TimeToPixelScale = (us: Micros) => number;
