/** What the reign strip is made of: its input, and what is drawn where, in px. Types only. */
import type { Fact, NodeId, Phrase, Micros } from '../../engine/protocol';
import type { Sign, SignLook } from '../../narration/beat';
import type { Reign, SelfBelief } from '../../session/types';

/** One beat to be marked. */
export interface Moment {
  readonly kind: Sign;
  readonly us: Micros;
  /** Event to jump to: the number of events handled once the beat has happened. */
  readonly event: number;
  /** False: it may stand behind a count whatever its kind. */
  readonly always: boolean;
  readonly phrase: Phrase;
}

export interface StripInput {
  readonly reigns: readonly Reign[];
  readonly selfBeliefs: readonly SelfBelief[];
  /** For crashes and restarts of nodes that believed they led. */
  readonly facts: readonly Fact[];
  readonly moments: readonly Moment[];
  readonly spanUs: Micros;
  /** How far the run is known: a name is written only where it is seen whole. */
  readonly frontierUs: Micros;
  readonly widthPx: number;
  /** Whether reigns that overlap can each decide something; absent: they can. */
  readonly canBothLead?: (reigns: readonly Reign[]) => boolean;
  /** In list order: decides tints and patterns. */
  readonly nodes: readonly NodeId[];
}

/** A piece of a reign. Where `rows` > 1 reigns overlap and share the height. */
export interface Band {
  readonly node: NodeId;
  readonly attempt: number;
  readonly x: number;
  readonly width: number;
  readonly row: number;
  readonly rows: number;
  /** 1..6 */
  readonly tint: number;
  /** 0..3; 0 is plain. */
  readonly pattern: number;
  /** The whole reign; null while it lasts. */
  readonly fromUs: Micros;
  readonly toUs: Micros | null;
  /** The name, on the one piece of each reign that has room for it. */
  readonly label: string | null;
  /** There is room for what the band means, too: that this node leads. */
  readonly said: boolean;
}

/** A span in which several lead at once: their bands are too low for names. */
export interface Shared {
  /** The newest reign last. */
  readonly nodes: readonly NodeId[];
  /** Only the last of them can decide anything. */
  readonly outdated: boolean;
  readonly x: number;
  readonly width: number;
  /** Null while it lasts. */
  readonly toUs: Micros | null;
  /** There is room to say that they lead at once, not for their names alone. */
  readonly said: boolean;
}

/** A span without a leader. */
export interface Gap {
  readonly x: number;
  readonly width: number;
  /** From when to when nobody is seated; null while it lasts. */
  readonly fromUs: Micros;
  readonly toUs: Micros | null;
  /** There is room to say so. */
  readonly said: boolean;
}

/** A stretch in which reigns follow each other too fast to be drawn singly. */
export interface Crowd {
  readonly x: number;
  readonly width: number;
  /** Reigns that begin in it. */
  readonly count: number;
}

/** A node that believes it leads though it does not reign. */
export interface BeliefLine {
  readonly node: NodeId;
  readonly x: number;
  readonly width: number;
  /** It is down: its belief died with it, drawn hatched until it restarts. */
  readonly down: boolean;
  readonly row: number;
}

/** One sign of a mark: what it is, and how many of it there are. */
export interface MarkSign {
  readonly kind: Sign;
  readonly look: SignLook;
  readonly count: number;
  /** From the middle of the mark's first sign, px. */
  readonly dx: number;
  /** The count is written behind it. */
  readonly counted: boolean;
}

export interface Mark {
  readonly x: number;
  /** Gravest first: every grave kind, and what else there is. */
  readonly signs: readonly MarkSign[];
  /** The beats it stands for, in order. */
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

/** Px of an instant. */
export type Scale = (us: Micros) => number;
