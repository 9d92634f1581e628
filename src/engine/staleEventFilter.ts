/**
 * Decides whether a due queue item is an event. Canceled timers, items from an earlier incarnation
 * and manually rescheduled messages are discarded. Items that are held or go straight into an inbox
 * become events later.
 */
import { isNodeBusy } from './nodes/simulatedNode';
import type { Actor, MessageEnvelope, TimerSlot } from './nodes/simulatedNode';
import type { EventQueueItem, World } from './simulationState';

export class StaleEventFilter {
  constructor(private readonly world: World) {}

  /**
   * True if the queue item should be handled now, in which case the call has no side effects.
   * Otherwise the caller must remove the item, which is obsolete, held back, or now in an inbox.
   */
  isLive(item: EventQueueItem): boolean {
    const actor = this.world.actors[item.actor] as Actor;
    switch (item.due) {
      case 'message':
        return this.messageIsLive(item, item.flying as MessageEnvelope);
      case 'timer':
        return this.timerIsLive(actor, item);
      case 'inbox':
        if (item.incarnation !== actor.incarnation || !actor.up) return false;
        return this.inboxIsLive(actor);
      case 'resume':
        return item.incarnation === actor.incarnation && actor.paused && actor.pauses === item.slot;
      case 'written':
        if (item.incarnation !== actor.incarnation || !actor.up) return false;
        if (item.slot !== actor.writing?.turn) return false;
        if (this.world.holding.tryHold('writes', item)) return false;
        if (!actor.paused) return true;
        actor.inbox.unshift({ what: 'written' });
        return false;
      case 'asked':
        if (item.incarnation !== actor.incarnation || !actor.up) return false;
        if (!isNodeBusy(actor) || item.asked === null) return true;
        actor.inbox.push({ what: 'asked', asked: item.asked });
        return false;
      case 'spawn':
        return item.incarnation === actor.incarnation && !actor.up;
      default:
        return item.incarnation === actor.incarnation && actor.up;
    }
  }

  private messageIsLive(item: EventQueueItem, flying: MessageEnvelope): boolean {
    const { voided, holding } = this.world;
    if (voided.size > 0 && voided.delete(item.seq)) return false;
    // The user cannot hold a node's messages to itself, or messages that the network loses.
    if (flying.sent < 0 || flying.plannedFate !== 0) return true;
    return !holding.tryHold('messages', item);
  }

  private timerIsLive(actor: Actor, item: EventQueueItem): boolean {
    const slot = actor.slots[item.slot];
    if (slot === undefined || slot.entrySeq !== item.seq) return false;
    if (!slot.armed || this.world.steadyState?.isSuspended(slot.name) === true) {
      slot.entrySeq = -1;
      return false;
    }
    if (slot.seq !== item.seq) {
      // The timer was restarted for a later time, so add a queue entry for its new due time.
      slot.entryUs = slot.dueUs;
      slot.entrySeq = slot.seq;
      this.world.scheduleTimer(slot.dueUs, actor, item.slot, slot.seq);
      return false;
    }
    if (this.world.holding.tryHold('timers', item)) {
      slot.entrySeq = -1;
      return false;
    }
    if (isNodeBusy(actor) || actor.inbox.length > 0) {
      slot.entrySeq = -1;
      actor.inbox.push({ what: 'timer', slot: item.slot, seq: slot.seq });
      return false;
    }
    return true;
  }

  /**
   * Drops stale items from the front of the inbox. Returns true if a remaining item can be handled
   * now.
   */
  private inboxIsLive(actor: Actor): boolean {
    const stuck = actor.paused || (isNodeBusy(actor) && actor.inbox[0]?.what !== 'written');
    for (;;) {
      const first = actor.inbox[0];
      if (stuck || first === undefined) {
        actor.draining = false;
        return false;
      }
      if (first.what !== 'timer') return true;
      const slot = actor.slots[first.slot] as TimerSlot;
      if (slot.armed && slot.seq === first.seq) return true;
      actor.inbox.shift();
    }
  }
}
