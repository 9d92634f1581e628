/**
 * An independent log of a run's sends, built from step effects rather than the kernel's trace so
 * that the two can be cross-checked. Only pending sends are kept, because runs can be long.
 */
import type { NodeId, Step, Micros } from '../../engine/protocol';
import { createRewindableMap } from '../rewindableState';
import type { Rewindable } from '../rewindableState';
import { MapBySendIndex } from './sendIndexMap';

/** A message that has been sent but not yet delivered or dropped. */
export interface PendingSend {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly type: string;
  readonly sentUs: Micros;
  /** True if the message has arrived and is waiting in the inbox of a busy or paused node. */
  readonly waiting: boolean;
  /**
   * True if the user manipulated the message, so it may be late or leave the inbox before it is
   * dropped.
   */
  readonly excused: boolean;
}

export class PendingSendLog {
  /** The undelivered messages by index, in ascending order. Snapshots preserve this order. */
  private open = new MapBySendIndex<PendingSend>();
  /**
   * All messages before this index have been delivered or dropped. Cached because finding a map's
   * first key is slow after many deletions.
   */
  private oldestOpen = 0;

  readonly memory: Rewindable = {
    mark: () => this.open.copy(),
    rewind: (mark) => {
      this.open = (mark as MapBySendIndex<PendingSend>).copy();
      this.oldestOpen = this.open.lowerBound;
    },
  };

  get length(): number {
    return this.open.length;
  }

  /** Returns the message with this index, or undefined if it is not awaiting delivery. */
  get(sent: number): PendingSend | undefined {
    return this.open.get(sent);
  }

  /** True if the message was sent and has since been delivered or dropped. */
  hasEnded(sent: number): boolean {
    return sent >= 0 && sent < this.length && this.open.get(sent) === undefined;
  }

  /** Returns the index of the oldest pending send, or `length` if there is none. */
  findOldestPending(): number {
    while (this.hasEnded(this.oldestOpen)) this.oldestOpen += 1;
    return this.oldestOpen;
  }

  /** Returns the index of the next pending send after `sent`, or `length` if there is none. */
  findNextPending(sent: number): number {
    let next = sent + 1;
    while (this.hasEnded(next)) next += 1;
    return next;
  }

  /** Returns the sends that are waiting in an inbox, oldest first. */
  listWaiting(): readonly PendingSend[] {
    return this.open.filter(({ waiting }) => waiting);
  }

  /** Exempts this send from delivery time checks. */
  excuse(sent: number): void {
    const open = this.open.get(sent);
    if (open !== undefined) this.open.set(sent, { ...open, waiting: false, excused: true });
  }

  /** Records the step's sends, and the new status of the message that it handled. */
  record(step: Step): void {
    const { kind, message } = step.event;
    if (message !== null && message >= 0 && message < this.length) {
      const open = this.open.get(message);
      if (kind === 'arrive' && open !== undefined) {
        this.open.set(message, { ...open, waiting: true });
      }
      if (kind === 'deliver' || kind === 'drop') this.open.delete(message);
    }
    const { us } = step.event;
    for (const effect of step.effects) {
      if (effect.do !== 'send' || effect.sent < 0) continue;
      const { to, message: sent } = effect;
      // A message that the user duplicated has no sending node in its step, because a command
      // created it.
      const from = step.node ?? '';
      const open = { from, to, type: sent.type, sentUs: us, waiting: false, excused: from === '' };
      this.open.push(open);
    }
  }
}

/** Tracks the messages waiting in inboxes, for checkers that do not need the full send log. */
export interface InboxTracker {
  readonly memory: Rewindable;
  has(sent: number): boolean;
  note(step: Step): void;
}

export function createInboxTracker(): InboxTracker {
  const waiting = createRewindableMap<number, true>();
  return {
    memory: waiting,
    has: (sent) => waiting.get(sent) === true,
    note: ({ event: { kind, message } }) => {
      if (message === null) return;
      if (kind === 'arrive') waiting.set(message, true);
      if (kind === 'deliver' || kind === 'drop') waiting.delete(message);
    },
  };
}
