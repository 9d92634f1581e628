/**
 * A map keyed by send index, which stores the messages that are still in flight for the engine's
 * self-checks.
 */

const PAGE_BITS = 6;
const PAGE_SIZE = 1 << PAGE_BITS;

interface Page<V> {
  readonly number: number;
  readonly values: (V | undefined)[];
  /** The number of values that have not been deleted, counting those still to be added. */
  left: number;
  /** Only the map with this token may change the page in place. */
  readonly owner: object;
}

/**
 * A map from message index to value, for entries that are added in order and soon deleted. Entries
 * are in pages, because a `Map` would keep rehashing, and copies share the pages that neither changes.
 */
export class MapBySendIndex<V> {
  /** The index that `push` uses next. */
  length = 0;
  /** In ascending order. */
  private pages = new Map<number, Page<V>>();
  /** The page that was changed last, which saves most lookups. */
  private recent: Page<V> | undefined;
  private owner = {};

  get(sent: number): V | undefined {
    return this.findPage(sent)?.values[sent % PAGE_SIZE];
  }

  push(value: V): void {
    this.getOwnPage(this.length).values[this.length++ % PAGE_SIZE] = value;
  }

  /** Replaces the value of a send that is already in the map. */
  set(sent: number, value: V): void {
    this.getOwnPage(sent).values[sent % PAGE_SIZE] = value;
  }

  delete(sent: number): void {
    if (this.get(sent) === undefined) return;
    const page = this.getOwnPage(sent);
    page.values[sent % PAGE_SIZE] = undefined;
    if (--page.left === 0) this.pages.delete(page.number);
  }

  /** Lists the values that pass a test, in ascending order of send index. */
  filter(isKept: (value: V) => boolean): V[] {
    const kept: V[] = [];
    for (const { values } of this.pages.values())
      for (const value of values) if (value !== undefined && isKept(value)) kept.push(value);
    return kept;
  }

  /** No entry has a lower index. */
  get lowerBound(): number {
    const [first] = this.pages.keys();
    return first === undefined ? this.length : first * PAGE_SIZE;
  }

  copy(): MapBySendIndex<V> {
    this.owner = {};
    const copy = new MapBySendIndex<V>();
    [copy.length, copy.pages] = [this.length, new Map(this.pages)];
    return copy;
  }

  private findPage(sent: number): Page<V> | undefined {
    const number = sent >> PAGE_BITS;
    return this.recent?.number === number ? this.recent : this.pages.get(number);
  }

  private getOwnPage(sent: number): Page<V> {
    const page = this.findPage(sent);
    if (page?.owner === this.owner) return (this.recent = page);
    this.recent = {
      number: sent >> PAGE_BITS,
      values: page?.values.slice() ?? new Array<V | undefined>(PAGE_SIZE).fill(undefined),
      left: page?.left ?? PAGE_SIZE,
      owner: this.owner,
    };
    this.pages.set(this.recent.number, this.recent);
    return this.recent;
  }
}
