/**
 * Defines key events: groups of simulation events that together deserve one caption. Each kind of
 * key event has a priority and a symbol that marks it on the leader bar and the timeline.
 */
import type { NodeId, Phrase, Micros } from '../engine/protocol';

type Colour = 'alarm' | 'green' | 'ground' | 'ink' | 'lead' | 'muted';

export interface SignLook {
  /**
   * SVG path, 10 px high and centered on (0, 0). Each symbol has a distinct shape, so none depends
   * on color alone.
   */
  readonly path: string;
  readonly paint: { readonly fill?: Colour; readonly stroke?: Colour; readonly width?: number };
  /** Label used when listing the events at one position of the leader bar. */
  readonly name: string;
  /**
   * The symbol is never collapsed into a count, unless it marks an individual attempt within an
   * election.
   */
  readonly grave?: true;
}

/** Ordered from most to least severe. */
const SIGN_LOOKS = {
  violation: {
    path: 'M0 -6 L6 5 L-6 5 Z',
    paint: { fill: 'alarm', stroke: 'ink' },
    name: 'two leaders or a property violation',
    grave: true,
  },
  crash: {
    path: 'M-4 -4 L4 4 M4 -4 L-4 4',
    paint: { stroke: 'alarm', width: 2.6 },
    name: 'crash',
    grave: true,
  },
  tear: {
    path: 'M2 -6 L-2 -2 L2 2 L-2 6',
    paint: { stroke: 'alarm', width: 2.6 },
    name: 'network partition',
    grave: true,
  },
  fault: {
    path: 'M-2 -5 L-2 5 M2 -5 L2 5',
    paint: { stroke: 'alarm', width: 2.6 },
    name: 'other fault',
    grave: true,
  },
  election: {
    path: 'M0 -5 L5 0 L0 5 L-5 0 Z',
    paint: { fill: 'ground', stroke: 'ink' },
    name: 'election',
    grave: true,
  },
  leader: {
    path: 'M-5 4 L-5 -3 L-2 0 L0 -5 L2 0 L5 -3 L5 4 Z',
    paint: { fill: 'lead', stroke: 'ink' },
    name: 'leader established',
    grave: true,
  },
  /** An upside-down crown. */
  lost: {
    path: 'M-5 -4 L-5 3 L-2 0 L0 5 L2 0 L5 3 L5 -4 Z',
    paint: { fill: 'ground', stroke: 'ink' },
    name: 'leadership lost',
  },
  mend: {
    path: 'M0 -5 L0 5 M-5 0 L5 0',
    paint: { stroke: 'green', width: 2.6 },
    name: 'repair',
  },
  other: {
    path: 'M0 -3 A3 3 0 1 1 0 3 A3 3 0 1 1 0 -3 Z',
    paint: { fill: 'muted' },
    name: 'other event',
  },
} as const satisfies { readonly [sign: string]: SignLook };

export type Sign = keyof typeof SIGN_LOOKS;

export const SIGNS: Readonly<Record<Sign, SignLook>> = SIGN_LOOKS;

export const SIGN_NAMES = Object.keys(SIGNS) as readonly Sign[];

interface KindOfBeat {
  /** Priority from 0 to 100. The caption shows the recent key event with the highest priority. */
  readonly gravity: number;
  readonly sign: Sign;
  /** The cluster was changed from outside, which makes earlier key events outdated. */
  readonly deed?: true;
  /**
   * Key events of this kind are numerous. When symbols overlap, the symbol of the enclosing
   * election represents them.
   */
  readonly many?: true;
}

const KINDS = {
  // Kinds caused by commands: faults and their repairs.
  crash: { gravity: 70, sign: 'crash', deed: true },
  restart: { gravity: 60, sign: 'mend', deed: true },
  pause: { gravity: 60, sign: 'fault', deed: true },
  resume: { gravity: 60, sign: 'mend', deed: true },
  partition: { gravity: 70, sign: 'tear', deed: true },
  heal: { gravity: 60, sign: 'mend', deed: true },
  cut: { gravity: 70, sign: 'tear', deed: true },
  join: { gravity: 60, sign: 'mend', deed: true },
  block: { gravity: 65, sign: 'fault', deed: true },
  unblock: { gravity: 55, sign: 'mend', deed: true },
  /** The disk of a crashed node was wiped. Wiping a live node counts as a crash instead. */
  wipe: { gravity: 65, sign: 'fault', deed: true },
  clock: { gravity: 65, sign: 'fault', deed: true },
  set: { gravity: 65, sign: 'fault', deed: true },
  drop: { gravity: 60, sign: 'fault' },
  duplicate: { gravity: 60, sign: 'fault' },
  delay: { gravity: 60, sign: 'fault' },
  deliver: { gravity: 60, sign: 'fault' },
  timeout: { gravity: 45, sign: 'other' },
  act: { gravity: 50, sign: 'other' },
  // Kinds for when the user controls the order of events.
  hold: { gravity: 55, sign: 'other' },
  choose: { gravity: 45, sign: 'other' },
  unhold: { gravity: 55, sign: 'other' },
  request: { gravity: 20, sign: 'other' },
  missed: { gravity: 20, sign: 'other' },
  // Kinds caused by the algorithm itself.
  electionOpened: { gravity: 30, sign: 'election' },
  /** A node started an attempt: a term, a ballot or a round of a ring election. */
  attempt: { gravity: 40, sign: 'election', many: true },
  /** A node started to believe that it is the leader. */
  ballotDecided: { gravity: 50, sign: 'election', many: true },
  /** A leader was established. */
  accepted: { gravity: 80, sign: 'leader' },
  unseated: { gravity: 65, sign: 'lost' },
  leaseLost: { gravity: 65, sign: 'lost' },
  /** A node started to believe that it is the leader while another node still does. */
  twoLeaders: { gravity: 90, sign: 'violation' },
  /** The scenario's highlight, when it is not part of another key event. */
  point: { gravity: 96, sign: 'other' },
  /** A property was violated. */
  broken: { gravity: 100, sign: 'violation' },
  ended: { gravity: 95, sign: 'other' },
} as const satisfies { readonly [kind: string]: KindOfBeat };

export type BeatKind = keyof typeof KINDS;

export const BEATS: Readonly<Record<BeatKind, KindOfBeat>> = KINDS;

export interface Beat {
  /** Index of the first simulation event in the group. */
  readonly event: number;
  /**
   * Number of events processed once the whole group has happened. Seek to this position to show the
   * key event.
   */
  readonly until: number;
  readonly us: Micros;
  readonly kind: BeatKind;
  readonly gravity: number;
  /** The affected node, or null if several nodes or none are affected. */
  readonly node: NodeId | null;
  readonly nodes: readonly NodeId[];
  readonly phrase: Phrase;
}

/** Returns true if the key event's symbol stays visible even when symbols overlap. */
export function staysMarked({ kind }: Beat): boolean {
  const { sign, many } = BEATS[kind];
  return sign !== 'other' && many !== true;
}

/** A key event without its position in the run. */
export type Told = Pick<Beat, 'kind' | 'gravity' | 'nodes' | 'phrase'>;

/**
 * The description gets the priority (`gravity`) of its kind, or `minPriority` if that is higher.
 */
export function told(
  kind: BeatKind,
  nodes: readonly NodeId[],
  phrase: Phrase,
  gravityMin = 0,
): Told {
  return { kind, gravity: Math.max(BEATS[kind].gravity, gravityMin), nodes, phrase };
}
