/** Types for the leader bar's input and its computed layout. Positions are in px. */
import type { Fact, NodeId, Phrase, Micros } from '../../engine/protocol';
import type { Sign, SignLook } from '../../narration/beat';
import type { Reign, SelfBelief } from '../../session/types';

/** A key event to mark on the leader bar. */
export interface Moment {
  readonly kind: Sign;
  readonly us: Micros;
  /** The seek target: the number of events handled once the key event has happened. */
  readonly event: number;
  /** If false, the marker may be absorbed into a group without its own icon, whatever its kind. */
  readonly always: boolean;
  readonly phrase: Phrase;
}

export interface StripInput {
  readonly reigns: readonly Reign[];
  readonly selfBeliefs: readonly SelfBelief[];
  /** Used to find the crashes and restarts of nodes that believed they were the leader. */
  readonly facts: readonly Fact[];
  readonly moments: readonly Moment[];
  readonly spanUs: Micros;
  /** The end of the simulated part of the run. A name is shown only if it fits before this time. */
  readonly frontierUs: Micros;
  readonly widthPx: number;
  /** Returns whether overlapping leaders can each make decisions. If omitted, they can. */
  readonly canBothLead?: (reigns: readonly Reign[]) => boolean;
  /** Node IDs in list order, which determines each leader's color and pattern. */
  readonly nodes: readonly NodeId[];
}

/**
 * A piece of a leadership period. If `rows` is above 1, several periods overlap and share the bar's
 * height.
 */
export interface Band {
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
  /** True if there is also space for the text that says the node leads. */
  readonly said: boolean;
}

/**
 * A period with several simultaneous leaders. It gets one label, because the individual bands are
 * too short for names.
 */
export interface Shared {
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
export interface Gap {
  readonly x: number;
  readonly width: number;
  /** Start and end of the leaderless period. `toUs` is null while it is ongoing. */
  readonly fromUs: Micros;
  readonly toUs: Micros | null;
  /** True if there is space for the "no leader" label. */
  readonly said: boolean;
}

/** A region of the bar where leaders change too quickly to be drawn individually. */
export interface Crowd {
  readonly x: number;
  readonly width: number;
  /** Number of leadership periods that start in the region. */
  readonly count: number;
}

/** A period in which a node believes it leads but is not the established leader. */
export interface BeliefLine {
  readonly node: NodeId;
  readonly x: number;
  readonly width: number;
  /**
   * True if the node crashed while it held the belief. The line is hatched until the node restarts.
   */
  readonly down: boolean;
  readonly row: number;
}

/** One icon in a marker group, with the number of key events it represents. */
export interface MarkSign {
  readonly kind: Sign;
  readonly look: SignLook;
  readonly count: number;
  /** Offset from the center of the group's first icon, in px. */
  readonly dx: number;
  /** True if the count is shown after the icon. */
  readonly counted: boolean;
}

export interface Mark {
  readonly x: number;
  /** One icon per severe kind, most severe first, then one for all other kinds. */
  readonly signs: readonly MarkSign[];
  /** The key events in this group, in order. */
  readonly moments: readonly Moment[];
}

export interface Tick {
  readonly x: number;
  readonly us: Micros;
}

export interface StripPicture {
  readonly bands: readonly Band[];
  readonly shared: readonly Shared[];
  readonly gaps: readonly Gap[];
  readonly crowds: readonly Crowd[];
  readonly lines: readonly BeliefLine[];
  readonly marks: readonly Mark[];
  readonly ticks: readonly Tick[];
}

/** Converts a time to an x coordinate in px. */
export type Scale = (us: Micros) => number;
