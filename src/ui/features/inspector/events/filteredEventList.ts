/**
 * Filters a run's events by node, kind, message type and text. To keep memory small on long runs,
 * it stores one count per block of events and rescans a block when its rows are needed. Scanning is
 * incremental.
 */
import type { EventKind } from '../../../../engine/protocol';
import type { TraceView } from '../../../../session/types';

export type EventKindFilter = 'all' | 'messages' | 'timers' | 'commands';

export interface EventFilter {
  readonly kind: EventKindFilter;
  /** The message type to show, as named on the wire. Empty for any type. */
  readonly type: string;
  /** Index of the node to show, or -1 for all. */
  readonly actor: number;
  /** Lowercase words that must all occur in a row's text. */
  readonly words: readonly string[];
}

const EVENT_KINDS_BY_FILTER: Readonly<Record<EventKindFilter, readonly EventKind[] | null>> = {
  all: null,
  messages: ['deliver', 'drop', 'arrive'],
  timers: ['timer', 'written'],
  commands: ['command', 'restart', 'request', 'act', 'start'],
};

/** Events per block. Finding one row rescans at most this many. */
const BLOCK_SIZE = 1024;
const EVENTS_PER_BUDGET_CHECK = 64;
const MAX_CACHED_BLOCKS = 8;

/** Filter checks that need information that the run's event trace does not store. */
export interface EventMatcher {
  /** True if all the lowercase words occur in the event's text. */
  has(event: number, words: readonly string[]): boolean;
  /** True if this event's command targets the node at index `actor`. */
  concerns(event: number, actor: number): boolean;
}

export class FilteredEventList {
  /** Number of events scanned so far. */
  private scanned = 0;
  /** The number of rows before each block. The last entry is the total. */
  private readonly rowsBeforeBlock: number[] = [0];
  private readonly blockCache = new Map<number, readonly number[]>();
  private readonly isUnfiltered: boolean;

  constructor(
    private readonly trace: TraceView,
    private readonly filter: EventFilter,
    private readonly matcher: EventMatcher,
  ) {
    const { kind, type, actor, words } = filter;
    this.isUnfiltered = kind === 'all' && type === '' && actor < 0 && words.length === 0;
  }

  /** Number of rows found so far. */
  get count(): number {
    return this.isUnfiltered
      ? this.trace.length
      : (this.rowsBeforeBlock[this.rowsBeforeBlock.length - 1] as number);
  }

  get scannedCount(): number {
    return this.isUnfiltered ? this.trace.length : this.scanned;
  }

  /** Scans while `hasTimeLeft` returns true. Returns true once the whole run is scanned. */
  scan(hasTimeLeft: () => boolean): boolean {
    if (this.isUnfiltered) return true;
    const { trace } = this;
    while (this.scanned < trace.length) {
      if (!hasTimeLeft()) return false;
      const end = Math.min(trace.length, this.scanned + EVENTS_PER_BUDGET_CHECK);
      for (; this.scanned < end; this.scanned++) {
        const block = Math.floor(this.scanned / BLOCK_SIZE);
        if (this.rowsBeforeBlock.length < block + 2) this.rowsBeforeBlock.push(this.count);
        if (this.matches(this.scanned)) {
          this.rowsBeforeBlock[block + 1] = (this.rowsBeforeBlock[block + 1] as number) + 1;
          this.blockCache.delete(block);
        }
      }
    }
    return true;
  }

  /** Returns the event number shown in row `line`, where 0 <= line < count. */
  at(line: number): number {
    if (this.isUnfiltered) return line;
    const block = this.findBlock(line);
    return this.getBlockRows(block)[line - (this.rowsBeforeBlock[block] as number)] as number;
  }

  /**
   * Returns the row of the last listed event before event number `handled`, or -1 if there is none.
   */
  lineOf(handled: number): number {
    if (this.isUnfiltered) return Math.min(handled, this.trace.length) - 1;
    const until = Math.min(handled, this.scanned);
    const block = Math.floor(until / BLOCK_SIZE);
    const lines = this.getBlockRows(block);
    let within = 0;
    while (within < lines.length && (lines[within] as number) < until) within++;
    return (
      (this.rowsBeforeBlock[Math.min(block, this.rowsBeforeBlock.length - 1)] as number) +
      within -
      1
    );
  }

  /** Binary search for the block that contains a row. */
  private findBlock(line: number): number {
    let low = 0;
    let high = this.rowsBeforeBlock.length - 1;
    while (high - low > 1) {
      const middle = (low + high) >>> 1;
      if ((this.rowsBeforeBlock[middle] as number) <= line) low = middle;
      else high = middle;
    }
    return low;
  }

  private getBlockRows(block: number): readonly number[] {
    const known = this.blockCache.get(block);
    if (known !== undefined) return known;
    const lines: number[] = [];
    const end = Math.min(this.scanned, (block + 1) * BLOCK_SIZE);
    for (let event = block * BLOCK_SIZE; event < end; event++) {
      if (this.matches(event)) lines.push(event);
    }
    if (this.blockCache.size >= MAX_CACHED_BLOCKS) {
      const [oldest] = this.blockCache.keys();
      this.blockCache.delete(oldest as number);
    }
    this.blockCache.set(block, lines);
    return lines;
  }

  private matches(event: number): boolean {
    const { trace, filter } = this;
    const kinds = EVENT_KINDS_BY_FILTER[filter.kind];
    if (kinds !== null && !kinds.includes(trace.kind(event))) return false;
    if (filter.actor >= 0 && !this.involves(event, filter.actor)) return false;
    if (filter.type !== '') {
      const sent = trace.messageOf(event);
      if (sent < 0 || trace.sent(sent).type !== filter.type) return false;
    }
    return filter.words.length === 0 || this.matcher.has(event, filter.words);
  }

  private involves(event: number, actor: number): boolean {
    const own = this.trace.actorOf(event);
    return own === actor || (own < 0 && this.matcher.concerns(event, actor));
  }
}
