/**
 * What a beat is: a group of events worth one sentence. Here stands all that goes by kind: how grave it is, and
 * the sign that marks it on strip and timeline, with its name. Beats are found, and said, in `turnPhrase.ts` (what
 * the algorithm did) and `commandPhrase.ts`.
 */
import type { NodeId, Phrase, Micros } from '../engine/protocol';

type Colour = 'alarm' | 'green' | 'ground' | 'ink' | 'lead' | 'muted';

export interface SignLook {
  /** 10 px high, at (0, 0): told apart by shape, so that none needs its colour. */
  readonly path: string;
  readonly paint: { readonly fill?: Colour; readonly stroke?: Colour; readonly width?: number };
  /** In a list of what happened at one place of the strip. */
  readonly name: string;
  /** Never hidden behind a count, unless it marks single tries of an election. */
  readonly grave?: true;
}

/** Gravest first. */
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
  /** A crown that fell. */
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

/** Gravest first. */
export const SIGN_NAMES = Object.keys(SIGNS) as readonly Sign[];

interface KindOfBeat {
  /** 0 to 100. The gravest beat of a moment is the one that is told. */
  readonly gravity: number;
  readonly sign: Sign;
  /** Somebody changed the cluster from outside: what came before is old news. */
  readonly deed?: true;
  /** They are many: where marks crowd, what they belong to stands for them. */
  readonly many?: true;
}

const KINDS = {
  // Faults and their undoing: what a command did.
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
  /** The disk of a node that is down was emptied; of one that was up it is a crash. */
  wipe: { gravity: 65, sign: 'fault', deed: true },
  clock: { gravity: 65, sign: 'fault', deed: true },
  set: { gravity: 65, sign: 'fault', deed: true },
  drop: { gravity: 60, sign: 'fault' },
  duplicate: { gravity: 60, sign: 'fault' },
  delay: { gravity: 60, sign: 'fault' },
  deliver: { gravity: 60, sign: 'fault' },
  timeout: { gravity: 45, sign: 'other' },
  act: { gravity: 50, sign: 'other' },
  // A person chooses the order of events.
  hold: { gravity: 55, sign: 'other' },
  choose: { gravity: 45, sign: 'other' },
  unhold: { gravity: 55, sign: 'other' },
  request: { gravity: 20, sign: 'other' },
  missed: { gravity: 20, sign: 'other' },
  // What the algorithm did.
  electionOpened: { gravity: 30, sign: 'election' },
  /** A node opened a try: a term, a ballot, a circulation. */
  attempt: { gravity: 40, sign: 'election', many: true },
  /** A node began to believe it leads. */
  ballotDecided: { gravity: 50, sign: 'election', many: true },
  /** A leader was seated. */
  accepted: { gravity: 80, sign: 'leader' },
  unseated: { gravity: 65, sign: 'lost' },
  leaseLost: { gravity: 65, sign: 'lost' },
  /** One more node believes it leads, while another still does. */
  twoLeaders: { gravity: 90, sign: 'violation' },
  /** What the scenario is there to show, where no other beat says it. */
  point: { gravity: 96, sign: 'other' },
  /** A property was broken. */
  broken: { gravity: 100, sign: 'violation' },
  ended: { gravity: 95, sign: 'other' },
} as const satisfies { readonly [kind: string]: KindOfBeat };

export type BeatKind = keyof typeof KINDS;

export const BEATS: Readonly<Record<BeatKind, KindOfBeat>> = KINDS;

export interface Beat {
  /** The first event of the group. */
  readonly event: number;
  /** Events handled once all of the group has happened: where to stand to see it. */
  readonly until: number;
  readonly us: Micros;
  readonly kind: BeatKind;
  readonly gravity: number;
  /** The node it is about; null if about several or none. */
  readonly node: NodeId | null;
  readonly nodes: readonly NodeId[];
  readonly phrase: Phrase;
}

/** True if its sign never gives way to others where they crowd. */
export function staysMarked({ kind }: Beat): boolean {
  const { sign, many } = BEATS[kind];
  return sign !== 'other' && many !== true;
}

/** A beat without its place. */
export type Told = Pick<Beat, 'kind' | 'gravity' | 'nodes' | 'phrase'>;

/** Builds what a beat tells, with the gravity of its kind or a higher one. */
export function told(
  kind: BeatKind,
  nodes: readonly NodeId[],
  phrase: Phrase,
  gravityMin = 0,
): Told {
  return { kind, gravity: Math.max(BEATS[kind].gravity, gravityMin), nodes, phrase };
}
