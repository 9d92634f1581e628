/**
 * A map keyed by send index, which stores the messages that are still in flight for the engine's
 * self-checks.
 */

/** The ring buffer size, larger than the number of messages in flight in most runs. */
const WINDOW = 64;

/**
 * A map from message index to value, for entries that are added in order and soon deleted. Recent
 * entries are in a ring buffer, because a `Map` would keep rehashing.
 */
export class MapBySendIndex<V> {
  private readonly recent = new Array<V | undefined>(WINDOW).fill(undefined);
  /** Entries that outlived the ring buffer, in ascending order. */
  private readonly older = new Map<number, V>();

  /**
   * @param length the index that `push` uses next
   * @param entries in ascending order
   */
  constructor(
    public length = 0,
    entries: readonly (readonly [sent: number, value: V])[] = [],
  ) {
    for (const [sent, value] of entries) this.set(sent, value);
  }

  get(sent: number): V | undefined {
    return this.isRecent(sent) ? this.recent[sent % WINDOW] : this.older.get(sent);
  }

  push(value: V): void {
    const slot = this.length % WINDOW;
    const evicted = this.recent[slot];
    if (evicted !== undefined) this.older.set(this.length - WINDOW, evicted);
    this.recent[slot] = value;
    this.length += 1;
  }

  /** Replaces the value of a send that is already in the map. */
  set(sent: number, value: V): void {
    if (this.isRecent(sent)) this.recent[sent % WINDOW] = value;
    else this.older.set(sent, value);
  }

  delete(sent: number): void {
    if (this.isRecent(sent)) this.recent[sent % WINDOW] = undefined;
    else this.older.delete(sent);
  }

  /** Returns the entries in ascending order of send index. */
  entries(): [sent: number, value: V][] {
    const entries = [...this.older];
    for (let sent = Math.max(0, this.length - WINDOW); sent < this.length; sent++) {
      const value = this.get(sent);
      if (value !== undefined) entries.push([sent, value]);
    }
    return entries;
  }

  private isRecent(sent: number): boolean {
    return sent >= 0 && sent < this.length && sent >= this.length - WINDOW;
  }
}
