/**
 * Defines key events: groups of simulation events that together deserve one caption. Each kind of
 * key event has a priority and a symbol that marks it on the leader bar and the exported timeline.
 */
import type { NodeId, TranslatablePhrase, Micros } from '../../engine/protocol';

type SymbolColor = 'alarm' | 'green' | 'ground' | 'ink' | 'lead' | 'muted';

export interface EventSymbolStyle {
  /**
   * SVG path, 10 px high and centered on (0, 0). Each symbol has a distinct shape, so none depends
   * on color alone.
   */
  readonly path: string;
  readonly paint: {
    readonly fill?: SymbolColor;
    readonly stroke?: SymbolColor;
    readonly width?: number;
  };
  /** Label used when listing the events at one position of the leader bar. */
  readonly name: string;
  /**
   * True if the symbol stays visible when symbols overlap. Symbols for single attempts within an
   * election may still be hidden.
   */
  readonly isCritical?: true;
}

/** The symbols that mark key events, ordered from most to least severe. */
const SYMBOL_DEFINITIONS = {
  violation: {
    path: 'M0 -6 L6 5 L-6 5 Z',
    paint: { fill: 'alarm', stroke: 'ink' },
    name: 'two leaders or a property violation',
    isCritical: true,
  },
  crash: {
    path: 'M-4 -4 L4 4 M4 -4 L-4 4',
    paint: { stroke: 'alarm', width: 2.6 },
    name: 'crash',
    isCritical: true,
  },
  partition: {
    path: 'M2 -6 L-2 -2 L2 2 L-2 6',
    paint: { stroke: 'alarm', width: 2.6 },
    name: 'network partition',
    isCritical: true,
  },
  fault: {
    path: 'M-2 -5 L-2 5 M2 -5 L2 5',
    paint: { stroke: 'alarm', width: 2.6 },
    name: 'other fault',
    isCritical: true,
  },
  election: {
    path: 'M0 -5 L5 0 L0 5 L-5 0 Z',
    paint: { fill: 'ground', stroke: 'ink' },
    name: 'election',
    isCritical: true,
  },
  leader: {
    path: 'M-5 4 L-5 -3 L-2 0 L0 -5 L2 0 L5 -3 L5 4 Z',
    paint: { fill: 'lead', stroke: 'ink' },
    name: 'leader established',
    isCritical: true,
  },
  /** The symbol for lost leadership is an upside-down crown. */
  lost: {
    path: 'M-5 -4 L-5 3 L-2 0 L0 5 L2 0 L5 3 L5 -4 Z',
    paint: { fill: 'ground', stroke: 'ink' },
    name: 'leadership lost',
  },
  repair: {
    path: 'M0 -5 L0 5 M-5 0 L5 0',
    paint: { stroke: 'green', width: 2.6 },
    name: 'repair',
  },
  other: {
    path: 'M0 -3 A3 3 0 1 1 0 3 A3 3 0 1 1 0 -3 Z',
    paint: { fill: 'muted' },
    name: 'other event',
  },
} as const satisfies { readonly [sign: string]: EventSymbolStyle };

export type EventSymbol = keyof typeof SYMBOL_DEFINITIONS;

export const EVENT_SYMBOL_STYLES: Readonly<Record<EventSymbol, EventSymbolStyle>> =
  SYMBOL_DEFINITIONS;

export const EVENT_SYMBOLS_BY_SEVERITY = Object.keys(EVENT_SYMBOL_STYLES) as readonly EventSymbol[];

interface KeyEventKindInfo {
  /** Priority from 0 to 100. The caption shows the recent key event with the highest priority. */
  readonly priority: number;
  readonly symbol: EventSymbol;
  /**
   * True if this kind of event changes the cluster from outside, as a fault does. Captions for
   * earlier events are then outdated.
   */
  readonly isClusterChange?: true;
  /**
   * True if events of this kind are numerous. When their symbols overlap, only the symbol for the
   * whole election is shown.
   */
  readonly isFrequent?: true;
}

const KIND_DEFINITIONS = {
  // Key event kinds that commands cause: faults and their repairs.
  crash: { priority: 70, symbol: 'crash', isClusterChange: true },
  restart: { priority: 60, symbol: 'repair', isClusterChange: true },
  pause: { priority: 60, symbol: 'fault', isClusterChange: true },
  resume: { priority: 60, symbol: 'repair', isClusterChange: true },
  partition: { priority: 70, symbol: 'partition', isClusterChange: true },
  heal: { priority: 60, symbol: 'repair', isClusterChange: true },
  cut: { priority: 70, symbol: 'partition', isClusterChange: true },
  join: { priority: 60, symbol: 'repair', isClusterChange: true },
  block: { priority: 65, symbol: 'fault', isClusterChange: true },
  unblock: { priority: 55, symbol: 'repair', isClusterChange: true },
  /** The disk of a crashed node was wiped. Wiping a live node counts as a crash instead. */
  wipe: { priority: 65, symbol: 'fault', isClusterChange: true },
  clock: { priority: 65, symbol: 'fault', isClusterChange: true },
  set: { priority: 65, symbol: 'fault', isClusterChange: true },
  drop: { priority: 60, symbol: 'fault' },
  duplicate: { priority: 60, symbol: 'fault' },
  delay: { priority: 60, symbol: 'fault' },
  deliver: { priority: 60, symbol: 'fault' },
  timeout: { priority: 45, symbol: 'other' },
  act: { priority: 50, symbol: 'other' },
  // Event kinds for manual control of the event order, such as putting messages on hold.
  hold: { priority: 55, symbol: 'other' },
  choose: { priority: 45, symbol: 'other' },
  unhold: { priority: 55, symbol: 'other' },
  request: { priority: 20, symbol: 'other' },
  detect: { priority: 20, symbol: 'other' },
  missed: { priority: 20, symbol: 'other' },
  // Key event kinds that the algorithm itself causes.
  electionOpened: { priority: 30, symbol: 'election' },
  /** A node started a new term, ballot or ring election round. */
  attempt: { priority: 40, symbol: 'election', isFrequent: true },
  /** A node joined an election in progress as a candidate. */
  joined: { priority: 40, symbol: 'other', isFrequent: true },
  /** A node started to believe that it is the leader. */
  ballotDecided: { priority: 50, symbol: 'election', isFrequent: true },
  /** A leader was established. */
  accepted: { priority: 80, symbol: 'leader' },
  unseated: { priority: 65, symbol: 'lost' },
  leaseLost: { priority: 65, symbol: 'lost' },
  /** A node started to believe that it is the leader while another node still does. */
  twoLeaders: { priority: 90, symbol: 'violation' },
  /** The event that the scenario is meant to demonstrate, if it has no other caption. */
  point: { priority: 96, symbol: 'other' },
  /** A property was violated. */
  broken: { priority: 100, symbol: 'violation' },
  ended: { priority: 95, symbol: 'other' },
} as const satisfies { readonly [kind: string]: KeyEventKindInfo };

export type KeyEventKind = keyof typeof KIND_DEFINITIONS;

export const KEY_EVENT_KINDS: Readonly<Record<KeyEventKind, KeyEventKindInfo>> = KIND_DEFINITIONS;

export interface KeyEvent {
  /** The index of the first simulation event that this key event covers. */
  readonly event: number;
  /**
   * The index just after the last simulation event that this key event covers. Seek here to show
   * the key event.
   */
  readonly until: number;
  readonly us: Micros;
  readonly kind: KeyEventKind;
  readonly priority: number;
  /** The affected node, or null if several nodes or none are affected. */
  readonly node: NodeId | null;
  readonly nodes: readonly NodeId[];
  readonly phrase: TranslatablePhrase;
  /** The fault alone, if `phrase` also tells its effect. */
  readonly faultPhrase?: TranslatablePhrase;
  /** True for a violation of a property whose assumptions were not met. */
  readonly isExpected?: boolean;
}

/** Returns true if the key event's symbol stays visible even when symbols overlap. */
export function isEventSymbolAlwaysShown({ kind }: KeyEvent): boolean {
  const { symbol, isFrequent } = KEY_EVENT_KINDS[kind];
  return symbol !== 'other' && isFrequent !== true;
}

/** A key event without its position in the run. */
export type KeyEventDescription = Pick<
  KeyEvent,
  'kind' | 'priority' | 'nodes' | 'phrase' | 'faultPhrase'
>;

/**
 * Creates a key event description with the priority of its kind, or `minPriority` if that is
 * higher.
 */
export function createKeyEventDescription(
  kind: KeyEventKind,
  nodes: readonly NodeId[],
  phrase: TranslatablePhrase,
  minPriority = 0,
): KeyEventDescription {
  return { kind, priority: Math.max(KEY_EVENT_KINDS[kind].priority, minPriority), nodes, phrase };
}
