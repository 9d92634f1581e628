/**
 * A minimal trace for counting messages: which event sent which message type. One log is reused
 * across the runs of a batch to avoid allocations.
 */
import type { MessageCounts } from '../session/runSummary';

const INITIAL_CAPACITY = 4096;

/** The sends of one run, in order. Duplicates made by the network are not included. */
export class MessageCountLog {
  private count = 0;
  private events = new Int32Array(INITIAL_CAPACITY);
  private typeIds = new Uint8Array(INITIAL_CAPACITY);
  /** Starts with an unused name, because V8 would treat an empty array as an array of numbers. */
  private readonly names = [''];
  /** The type IDs, sorted by name. */
  private alphabetical: readonly number[] = [];
  private readonly tally = new Uint32Array(256);

  /** Resets the log for the next run. */
  clear(): void {
    this.count = 0;
  }

  /** Records that event number `event` sent a message of this type. */
  add(event: number, type: string): void {
    const at = this.count++;
    if (at >= this.events.length) this.grow();
    const { names } = this;
    let id = names.length - 1;
    while (id >= 0 && names[id] !== type) id--;
    if (id < 0) id = this.registerType(type);
    this.events[at] = event;
    this.typeIds[at] = id;
  }

  private registerType(type: string): number {
    const id = this.names.push(type) - 1;
    const name = (typeId: number): string => this.names[typeId] as string;
    this.alphabetical = [...this.names.keys()].sort((a, b) => (name(a) < name(b) ? -1 : 1));
    return id;
  }

  private grow(): void {
    const events = new Int32Array(this.events.length * 2);
    const typeIds = new Uint8Array(this.events.length * 2);
    events.set(this.events);
    typeIds.set(this.typeIds);
    this.events = events;
    this.typeIds = typeIds;
  }

  /** Returns the number of sends made before `event`. */
  private before(event: number): number {
    let low = 0;
    let high = this.count;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.events[middle] as number) < event) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /**
   * Counts the messages of each type sent by events `from` to `to`, inclusive. If `to` is null,
   * counts to the end of the run.
   */
  between(from: number, to: number | null): MessageCounts {
    const last = to === null ? this.count : this.before(to + 1);
    this.tally.fill(0);
    for (let at = this.before(from); at < last; at++) {
      const id = this.typeIds[at] as number;
      this.tally[id] = (this.tally[id] as number) + 1;
    }
    const counts: { [type: string]: number } = {};
    for (const id of this.alphabetical) {
      const sends = this.tally[id] as number;
      if (sends > 0) counts[this.names[id] as string] = sends;
    }
    return counts;
  }
}
