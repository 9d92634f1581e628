/**
 * The `hold`, `choose` and `unhold` commands, which let the user control the order of events. A
 * chosen event happens now or at its due time, whichever is later.
 */
import type { Actor, MessageEnvelope, TimerSlot } from '../nodes/simulatedNode';
import { findDiskWriteQueueEntry } from '../pendingEventQueries';
import { findMessageInFlight } from './messageCommands';
import type { CommandAction, HeldEventKind, MessageSelector } from '../protocol';
import type { CommandSkipReason } from './skipReasons';
import type { CommandResult, CommandTargetResolver } from './commandTargetResolver';
import type { EventQueueItem, World } from '../simulationState';

type CommandOf<W extends CommandAction['do']> = Extract<CommandAction, { do: W }>;

const ALL_KINDS: readonly HeldEventKind[] = ['messages', 'timers', 'writes'];

export class HoldCommands {
  constructor(private readonly world: World) {}

  /**
   * Starts holding back the events that the command selects. Events held by an earlier command are
   * released unless this one selects them too.
   */
  hold(command: CommandOf<'hold'>, finder: CommandTargetResolver): CommandResult {
    const { world } = this;
    const found = command.nodes === undefined ? null : finder.find(command.nodes);
    if (typeof found === 'string') return found;
    const kinds = command.kinds ?? ALL_KINDS;
    const nodes = found === null ? null : found.map((actor) => actor.index);
    const held = world.holding.change({ kinds, nodes });
    for (const item of held) {
      if (world.holding.covers(getHeldKind(item), item.actor, item.seq))
        world.holding.holdAgain(item);
      else this.release(item);
    }
    world.fact({ fact: 'holding', kinds });
    return { actors: found ?? world.actors };
  }

  unhold(): CommandResult {
    const { world } = this;
    if (world.holding.kinds.length === 0) return 'notHolding';
    const held = [...world.holding.change(null)];
    held.sort((a, b) => a.time - b.time || a.seq - b.seq);
    for (const item of held) this.release(item);
    world.instantBacklog += held.length;
    world.fact({ fact: 'holding', kinds: [] });
    return { actors: world.actors };
  }

  choose(command: CommandOf<'choose'>, finder: CommandTargetResolver): CommandResult {
    if (this.world.holding.kinds.length === 0) return 'notHolding';
    if ('message' in command) return this.chooseMessage(command);
    return finder.each(command.node, (actor) =>
      'timer' in command
        ? this.chooseTimer(actor, command.timer, command.key ?? '')
        : this.chooseEntry(findDiskWriteQueueEntry(this.world, actor)),
    );
  }

  private chooseMessage(wanted: MessageSelector): CommandResult {
    const { world } = this;
    const found = findMessageInFlight(world, wanted);
    if (typeof found === 'string') return found === 'notInFlight' ? 'notPending' : found;
    const skipReason = this.chooseEntry(found.item);
    if (skipReason !== null) return skipReason;
    const { from, to, sent } = found.flying;
    return { actors: [world.actors[from] as Actor, world.actors[to] as Actor], message: sent };
  }

  private chooseTimer(actor: Actor, name: string, key: string): CommandSkipReason | null {
    const { world } = this;
    const slot = actor.slots.find((one) => one.armed && one.name === name && one.key === key);
    if (slot === undefined) return 'notPending';
    const held = world.holding.items.find(
      (item) => item.due === 'timer' && item.actor === actor.index && item.seq === slot.seq,
    );
    if (held !== undefined) return this.chooseEntry(held);
    const isInInbox = actor.inbox.some((item) => item.what === 'timer' && item.seq === slot.seq);
    if (isInInbox) return 'notPending';
    world.holding.exempt(slot.seq);
    return null;
  }

  /** Releases one queue entry: immediately if it is overdue, otherwise at its due time. */
  private chooseEntry(item: EventQueueItem | null): CommandSkipReason | null {
    const { world } = this;
    if (item === null) return 'notPending';
    if (!world.holding.items.includes(item)) {
      world.holding.exempt(item.seq);
      return null;
    }
    world.holding.take(item);
    return this.release(item) ? null : 'notPending';
  }

  /**
   * Makes a held event happen next, or puts it back in the queue if it is not due yet. Returns
   * false if the event is obsolete.
   */
  private release(item: EventQueueItem): boolean {
    const { world } = this;
    if (item.time > world.us) {
      world.putBack(item);
      return true;
    }
    const actor = world.actors[item.actor] as Actor;
    if (item.due === 'message') {
      world.releaseMessage(actor, { ...(item.flying as MessageEnvelope), byHand: true });
      return true;
    }
    if (item.incarnation !== actor.incarnation || !actor.up) return false;
    if (item.due === 'timer') {
      const slot = actor.slots[item.slot] as TimerSlot;
      if (!slot.armed || slot.seq !== item.seq) return false;
      world.fireTimerNow(actor, item.slot);
      return true;
    }
    world.releaseWrite(item);
    return true;
  }
}

function getHeldKind(item: EventQueueItem): HeldEventKind {
  if (item.due === 'message') return 'messages';
  return item.due === 'timer' ? 'timers' : 'writes';
}
