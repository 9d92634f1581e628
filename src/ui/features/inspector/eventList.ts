/**
 * Filters a run's events by node, kind, message type and text. To keep memory small on long runs,
 * it stores one count per block of events and rescans a block when its rows are needed. Scanning is
 * incremental.
 */
import type { EventKind } from '../../../engine/protocol';
import type { TraceView } from '../../../session/types';

export type KindFilter = 'all' | 'messages' | 'timers' | 'commands';

export interface EventFilter {
  readonly kind: KindFilter;
  /** The message type to show, as named on the wire. Empty for any type. */
  readonly type: string;
  /** Index of the node to show, or -1 for all. */
  readonly actor: number;
  /** Lowercase words that must all occur in a row's text. */
  readonly words: readonly string[];
}

const KINDS: Readonly<Record<KindFilter, readonly EventKind[] | null>> = {
  all: null,
  messages: ['deliver', 'drop', 'arrive'],
  timers: ['timer', 'written'],
  commands: ['command', 'restart', 'request', 'act', 'start'],
};

/** Events per block. Finding one row rescans at most this many. */
const BLOCK = 1024;
const AT_A_TIME = 64;
const REMEMBERED = 8;

/** Matching that needs more of the run than its trace. */
export interface Told {
  /** True if all the lowercase words occur in the event's text. */
  has(event: number, words: readonly string[]): boolean;
  /** True if this event's command targets the node at index `actor`. */
  concerns(event: number, actor: number): boolean;
}

export class EventList {
  /** Number of events scanned so far. */
  private looked = 0;
  /** The number of rows before each block. The last entry is the total. */
  private readonly before: number[] = [0];
  private readonly remembered = new Map<number, readonly number[]>();
  private readonly isWhole: boolean;

  constructor(
    private readonly trace: TraceView,
    private readonly filter: EventFilter,
    private readonly told: Told,
  ) {
    const { kind, type, actor, words } = filter;
    this.isWhole = kind === 'all' && type === '' && actor < 0 && words.length === 0;
  }

  /** Number of rows found so far. */
  get count(): number {
    return this.isWhole ? this.trace.length : (this.before[this.before.length - 1] as number);
  }

  get lookedAt(): number {
    return this.isWhole ? this.trace.length : this.looked;
  }

  /** Scans while `hasTimeLeft` returns true. Returns true once the whole run is scanned. */
  look(mayGoOn: () => boolean): boolean {
    if (this.isWhole) return true;
    const { trace } = this;
    while (this.looked < trace.length) {
      if (!mayGoOn()) return false;
      const end = Math.min(trace.length, this.looked + AT_A_TIME);
      for (; this.looked < end; this.looked++) {
        const block = Math.floor(this.looked / BLOCK);
        if (this.before.length < block + 2) this.before.push(this.count);
        if (this.matches(this.looked)) {
          this.before[block + 1] = (this.before[block + 1] as number) + 1;
          this.remembered.delete(block);
        }
      }
    }
    return true;
  }

  /** Returns the event number of a row, for 0 <= line < count. */
  at(line: number): number {
    if (this.isWhole) return line;
    const block = this.blockOf(line);
    return this.linesOf(block)[line - (this.before[block] as number)] as number;
  }

  /** Returns the row of the last matching event before `handled`, or -1 if there is none. */
  lineOf(handled: number): number {
    if (this.isWhole) return Math.min(handled, this.trace.length) - 1;
    const until = Math.min(handled, this.looked);
    const block = Math.floor(until / BLOCK);
    const lines = this.linesOf(block);
    let within = 0;
    while (within < lines.length && (lines[within] as number) < until) within++;
    return (this.before[Math.min(block, this.before.length - 1)] as number) + within - 1;
  }

  /** Binary search for the block that contains a row. */
  private blockOf(line: number): number {
    let low = 0;
    let high = this.before.length - 1;
    while (high - low > 1) {
      const middle = (low + high) >>> 1;
      if ((this.before[middle] as number) <= line) low = middle;
      else high = middle;
    }
    return low;
  }

  private linesOf(block: number): readonly number[] {
    const known = this.remembered.get(block);
    if (known !== undefined) return known;
    const lines: number[] = [];
    const end = Math.min(this.looked, (block + 1) * BLOCK);
    for (let event = block * BLOCK; event < end; event++) {
      if (this.matches(event)) lines.push(event);
    }
    if (this.remembered.size >= REMEMBERED) {
      const [oldest] = this.remembered.keys();
      this.remembered.delete(oldest as number);
    }
    this.remembered.set(block, lines);
    return lines;
  }

  private matches(event: number): boolean {
    const { trace, filter } = this;
    const kinds = KINDS[filter.kind];
    if (kinds !== null && !kinds.includes(trace.kind(event))) return false;
    if (filter.actor >= 0 && !this.isOf(event, filter.actor)) return false;
    if (filter.type !== '') {
      const sent = trace.messageOf(event);
      if (sent < 0 || trace.sent(sent).type !== filter.type) return false;
    }
    return filter.words.length === 0 || this.told.has(event, filter.words);
  }

  private isOf(event: number, actor: number): boolean {
    const own = this.trace.actorOf(event);
    return own === actor || (own < 0 && this.told.concerns(event, actor));
  }
}
