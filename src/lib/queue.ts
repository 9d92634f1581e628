/**
 * A priority queue ordered by (time, sequence number). Heaps are not stable, so the sequence number
 * is part of the key and no two items compare equal.
 */

/** The sort key of a queued item. Neither field may change while the item is queued. */
export interface Queued {
  readonly time: number;
  readonly seq: number;
}

function before(a: Queued, b: Queued): boolean {
  return a.time < b.time || (a.time === b.time && a.seq < b.seq);
}

/** A 4-ary heap: push and pop are O(log n). */
class Heap<T extends Queued> {
  readonly items: T[] = [];

  push(item: T): void {
    const items = this.items;
    let at = items.length;
    while (at > 0) {
      const parent = (at - 1) >> 2;
      const above = items[parent] as T;
      if (before(above, item)) break;
      items[at] = above;
      at = parent;
    }
    items[at] = item;
  }

  /** Removes and returns the first item, or undefined when empty. */
  pop(): T | undefined {
    const items = this.items;
    const first = items[0];
    const last = items.pop();
    if (first === undefined || last === undefined || first === last) return first;
    this.sink(last);
    return first;
  }

  /** Places `item` at the root and sifts it down. */
  private sink(item: T): void {
    const items = this.items;
    const size = items.length;
    let at = 0;
    for (;;) {
      const firstChild = at * 4 + 1;
      if (firstChild >= size) break;
      let least = firstChild;
      const end = Math.min(firstChild + 4, size);
      for (let child = firstChild + 1; child < end; child++) {
        if (before(items[child] as T, items[least] as T)) least = child;
      }
      const candidate = items[least] as T;
      if (before(item, candidate)) break;
      items[at] = candidate;
      at = least;
    }
    items[at] = item;
  }
}

/**
 * Up to this many items, a sorted array is faster than a heap. A small cluster never queues more.
 */
const FEW = 32;

/** A priority queue of items, smallest (time, seq) first. */
export class Queue<T extends Queued> {
  /**
   * The first `count` entries are sorted with the earliest last. The length is fixed, because
   * resizing would dominate the cost.
   */
  private readonly few = new Array<T | null>(FEW).fill(null) as T[];
  private count = 0;
  /** Items pushed while the sorted array was full. */
  private readonly more = new Heap<T>();

  get size(): number {
    return this.count + this.more.items.length;
  }

  /** The first item, or undefined when empty; it stays in the queue. */
  peek(): T | undefined {
    if (this.isFirstOfMore()) return this.more.items[0];
    return this.count === 0 ? undefined : this.few[this.count - 1];
  }

  push(item: T): void {
    const { few } = this;
    if (this.count === FEW) return this.more.push(item);
    let at = this.count++;
    for (; at > 0 && before(few[at - 1] as T, item); at--) few[at] = few[at - 1] as T;
    few[at] = item;
  }

  /** Removes and returns the first item, or undefined when empty. */
  pop(): T | undefined {
    if (this.isFirstOfMore()) return this.more.pop();
    return this.count === 0 ? undefined : this.few[--this.count];
  }

  private isFirstOfMore(): boolean {
    const { few, count } = this;
    const { items } = this.more;
    return items.length > 0 && (count === 0 || before(items[0] as T, few[count - 1] as T));
  }

  /** Returns the items in no particular order, for `load`. */
  save(): readonly T[] {
    return [...this.few.slice(0, this.count), ...this.more.items];
  }

  load(items: readonly T[]): void {
    this.count = 0;
    this.more.items.length = 0;
    for (const item of items) this.push(item);
  }

  /** Visits every item, in no particular order. */
  forEach(visit: (item: T) => void): void {
    for (const item of this.save()) visit(item);
  }
}
