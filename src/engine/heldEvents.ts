/**
 * Tracks the deliveries, timers and disk writes that are due but on hold until the user releases
 * them. The hold commands decide what releasing does.
 */
import type { HeldEventKind } from '../scenario/types';
import type { EventQueueItem } from './simulationState';

/** The events that a hold covers. `nodes` lists actor indices; null means all nodes. */
export interface EventHoldFilter {
  readonly kinds: readonly HeldEventKind[];
  readonly nodes: readonly number[] | null;
}

export interface HeldEventsState {
  readonly hold: EventHoldFilter | null;
  readonly items: readonly EventQueueItem[];
  readonly free: ReadonlySet<number>;
}

const NO_KINDS: readonly HeldEventKind[] = [];
const EMPTY_SET: ReadonlySet<number> = new Set();

export class HeldEvents {
  private hold: EventHoldFilter | null = null;
  /** Overdue items on hold, in the order in which they became due. */
  items: EventQueueItem[] = [];
  /** Sequence numbers of released items, which are exempt from the hold. */
  private free = new Set<number>();

  /** The kinds of event currently on hold; empty if there is no hold. */
  get kinds(): readonly HeldEventKind[] {
    return this.hold?.kinds ?? NO_KINDS;
  }

  /** True if the hold covers an item of this kind and sequence number at this actor. */
  covers(kind: HeldEventKind, actor: number, seq: number): boolean {
    const { hold } = this;
    if (hold === null || !hold.kinds.includes(kind) || this.free.has(seq)) return false;
    return hold.nodes === null || hold.nodes.includes(actor);
  }

  /**
   * Puts a due item on hold if the hold covers it. Returns true if so, in which case the item is
   * not an event yet.
   */
  tryHold(kind: HeldEventKind, item: EventQueueItem): boolean {
    if (this.hold === null || !this.covers(kind, item.actor, item.seq)) return false;
    this.items.push(item);
    return true;
  }

  /** Exempts the item with this sequence number from the hold. */
  exempt(seq: number): void {
    if (this.hold !== null) this.free.add(seq);
  }

  /** Starts, replaces or (with null) ends the hold. Returns the items that were on hold. */
  change(hold: EventHoldFilter | null): readonly EventQueueItem[] {
    const heldItems = this.items;
    this.hold = hold;
    this.items = [];
    this.free.clear();
    return heldItems;
  }

  /** Puts an item returned by `change` back on hold. */
  holdAgain(item: EventQueueItem): void {
    this.items.push(item);
  }

  /** Removes one item from the hold. */
  take(item: EventQueueItem): void {
    this.items = this.items.filter((other) => other !== item);
  }

  /** Discards a crashed actor's held timers and writes. Messages to the actor stay on hold. */
  forget(actor: number): void {
    if (this.items.length === 0) return;
    this.items = this.items.filter((item) => item.actor !== actor || item.due === 'message');
  }

  save(): HeldEventsState {
    return {
      hold: this.hold,
      items: this.items.slice(),
      free: this.free.size === 0 ? EMPTY_SET : new Set(this.free),
    };
  }

  load(state: HeldEventsState): void {
    this.hold = state.hold;
    this.items = state.items.slice();
    this.free = new Set(state.free);
  }
}
