/**
 * Executes commands. A command that does not apply is skipped with a reason and changes nothing, so
 * a scenario stays valid under any seed. Node commands are implemented here; link, message and hold
 * commands have their own files.
 */
import type { Actor, TimerSlot } from '../nodes/simulatedNode';
import { canFireTimer, getNodeLocalTime, createUnarmedTimer } from '../nodes/simulatedNode';
import { toSimulationDueTime } from '../nodes/nodeClock';
import { HoldCommands } from './holdCommands';
import { writeInitialDiskState } from '../nodes/writeInitialDiskState';
import { LinkCommands } from './networkLinkCommands';
import { MessageCommands } from './messageCommands';
import { startDetection } from './startDetection';
import { changeNodeParams, changeSharedParams } from '../nodes/nodeParams';
import type { CommandAction, CommandTargets, DiskSettingsChange, Json } from '../protocol';
import type { CommandSpec } from '../types/runSpec';
import type { EventStepper } from '../eventStepper';
import { CommandTargetResolver } from './commandTargetResolver';
import type { CommandSkipReason } from './skipReasons';
import type { CommandResult } from './commandTargetResolver';
import { MESSAGE_STATUS_CODES, EVENT_KIND_CODES } from '../packedTrace';
import type { World } from '../simulationState';

type CommandOf<W extends CommandAction['do']> = Extract<CommandAction, { do: W }>;

export class CommandExecutor {
  private readonly links: LinkCommands;
  private readonly messages: MessageCommands;
  private readonly holds: HoldCommands;

  constructor(
    private readonly world: World,
    private readonly stepper: EventStepper,
  ) {
    this.links = new LinkCommands(world);
    this.messages = new MessageCommands(world, stepper.effects);
    this.holds = new HoldCommands(world);
  }

  /** Executes a command as one event. `index` is its position in the command list. */
  fire(spec: CommandSpec, index: number): void {
    const { world, stepper } = this;
    stepper.begin(EVENT_KIND_CODES.command, null, index);
    world.hash.word(index);
    const finder = new CommandTargetResolver(world, spec);
    const outcome = this.perform(spec, finder, index);
    if (finder.singledOut.length > 0)
      world.namedNodes = { key: spec.key, nodes: finder.singledOut, previous: world.namedNodes };
    const command = spec.command;
    if (typeof outcome === 'string') {
      world.fact({
        fact: 'command',
        index,
        action: command,
        targets: [],
        effect: 'missed',
        why: outcome,
      });
    } else {
      const { actors, message } = outcome;
      const targets = actors.map((actor) => actor.id);
      const messageField = message === undefined ? {} : { message };
      world.fact({
        fact: 'command',
        index,
        action: command,
        targets,
        effect: 'done',
        why: '',
        ...messageField,
      });
    }
    stepper.finish();
  }

  private perform(spec: CommandSpec, finder: CommandTargetResolver, index: number): CommandResult {
    if (spec.command.unsupportedTarget !== undefined) return 'unsupportedTarget';
    const command: CommandAction = spec.command;
    switch (command.do) {
      case 'crash':
        return finder.each(command.node, (actor) => this.crash(actor, command.how));
      case 'wipe':
        return finder.each(command.node, (actor) => this.wipe(actor, command.keep ?? []));
      case 'restart':
        return finder.each(command.node, (actor) => this.restart(actor));
      case 'pause':
        return finder.each(command.node, (actor) => this.pause(actor, command, index));
      case 'resume':
        return finder.each(command.node, (actor) => this.resume(actor));
      case 'clock':
        return finder.each(command.node, (actor) => this.clock(actor, command));
      case 'timeout':
        return finder.each(command.node, (actor) =>
          this.timeout(actor, command.timer, command.key),
        );
      case 'request':
        return finder.each(command.node, (actor) => {
          if (!actor.up) return 'down';
          if (actor.parts[0]?.part.onRequest === undefined) return 'noRequests';
          this.world.scheduleImmediate('asked', actor, { command: index, op: command.op });
          return null;
        });
      case 'act':
        return finder.each(command.node, (actor) => this.act(actor, command, index));
      case 'partition':
        return this.links.partition(command.groups, finder);
      case 'heal':
        return this.links.heal();
      case 'detect':
        return startDetection(this.world, this.stepper.effects);
      case 'cut':
      case 'join':
        return this.links.cutOrJoin(command, finder);
      case 'block':
      case 'unblock':
        return this.links.block(command, finder);
      case 'set':
        if ('params' in command) {
          return command.node === undefined
            ? this.setParams(command.params)
            : this.setNodeParams(command.node, command.params, finder);
        }
        if ('disk' in command) {
          return finder.each(command.disk.node, (actor) =>
            this.setDisk(actor, command.disk, spec.disk),
          );
        }
        return this.links.set(command, spec.rules ?? {}, finder);
      case 'drop':
      case 'duplicate':
      case 'delay':
      case 'deliver':
        return this.messages.perform(command, finder);
      case 'hold':
        return this.holds.hold(command, finder);
      case 'choose':
        return this.holds.choose(command, finder);
      case 'unhold':
        return this.holds.unhold();
    }
  }

  /** Connected peers are notified when a process crashes, but not when its machine loses power. */
  private crash(actor: Actor, how: CommandOf<'crash'>['how']): CommandSkipReason | null {
    if (!actor.up) return 'alreadyDown';
    const { world } = this;
    const kept = world.spec.crashedInbox === 'kept';
    if (!actor.started && actor.incarnation === 1) writeInitialDiskState(world, actor);
    actor.up = false;
    actor.started = false;
    actor.paused = false;
    actor.writing = null;
    actor.draining = false;
    actor.role = 'down';
    actor.leader = null;
    actor.attempt = null;
    this.world.resetVolatileState(actor);
    actor.slots.forEach((slot: TimerSlot, index) => {
      actor.slots[index] = createUnarmedTimer(slot.part, slot.name, slot.key);
    });
    world.holding.forget(actor.index);
    world.earlyTimeouts = world.earlyTimeouts.filter((early) => early.actor !== actor.index);
    this.reportLostRequests(actor);
    const waiting = actor.inbox;
    actor.inbox = kept ? waiting.filter((item) => item.what === 'message') : [];
    if (!kept) {
      for (const item of waiting) {
        if (item.what !== 'message') continue;
        // Messages in the crashed node's inbox are lost, even if the node restarts at the same
        // timestamp.
        world.releaseMessage(actor, { ...item.flying, plannedFate: MESSAGE_STATUS_CODES.crashed });
      }
    }
    world.links.breakAll(actor.index);
    actor.isHostUp = how !== 'power';
    if (actor.isHostUp) this.stepper.effects.closeConnections(actor);
    world.lastCrashed = actor.index;
    world.leadershipDirty = true;
    world.fact({ fact: 'crashed', node: actor.id });
    return null;
  }

  /** Requests and actions that a crashing node has not handled yet are lost with it. */
  private reportLostRequests(actor: Actor): void {
    const { world } = this;
    const due = world.immediate.filter(
      (item) => item.actor === actor.index && item.incarnation === actor.incarnation,
    );
    for (const item of [...actor.inbox, ...due]) {
      if (!('asked' in item) || item.asked === null) continue;
      world.fact({
        fact: 'refused',
        index: item.asked.command,
        node: actor.id,
        why: 'crashedFirst',
      });
    }
  }

  /** Resets the disk to its contents at first start, except for the variables in `keep`. */
  private wipe(actor: Actor, keep: readonly string[]): CommandSkipReason | null {
    const isKnown = (name: string): boolean =>
      actor.parts.some(({ durable }) => Object.hasOwn(durable, name));
    if (!keep.every(isKnown)) return 'noVariable';
    if (actor.up) this.crash(actor, 'power');
    for (const runtime of actor.parts) {
      const written = runtime.durable;
      const kept = keep.filter((name) => Object.hasOwn(written, name));
      runtime.durable = {
        ...runtime.part.init(runtime.env).stable,
        ...Object.fromEntries(
          kept.map((name): [string, unknown] => [name, Reflect.get(written, name)]),
        ),
      };
    }
    this.world.resetVolatileState(actor);
    this.world.fact({ fact: 'wiped', node: actor.id, keep });
    return null;
  }

  /**
   * Changes the write latency, or makes the disk stuck or unstuck. An unstuck disk completes its
   * pending write.
   */
  private setDisk(
    actor: Actor,
    { stuck = actor.stuck }: DiskSettingsChange,
    writeTime = actor.writeTime,
  ): CommandSkipReason | null {
    const { world } = this;
    const { writing } = actor;
    actor.writeTime = writeTime;
    if (stuck !== actor.stuck) {
      actor.stuck = stuck;
      if (writing !== null) {
        // Postpone the write's completion, even if it is already in the inbox waiting for a pause
        // to end.
        actor.inbox = actor.inbox.filter(({ what }) => what !== 'written');
        actor.writeTurns++;
        const untilUs = stuck ? Infinity : world.us + writing.writeUs;
        actor.writing = { ...writing, untilUs, turn: actor.writeTurns };
        this.stepper.effects.awaitWrite(actor, untilUs);
      }
    }
    world.fact({ fact: 'disk', node: actor.id, writeUsMax: writeTime.hiUs, stuck });
    return null;
  }

  private restart(actor: Actor): CommandSkipReason | null {
    if (actor.up) return 'notDown';
    this.world.revive(actor);
    this.world.scheduleImmediate('restart', actor);
    return null;
  }

  private pause(
    actor: Actor,
    command: CommandOf<'pause'>,
    index: number,
  ): CommandSkipReason | null {
    if (!actor.up) return 'down';
    if (actor.paused) return 'paused';
    const { world } = this;
    actor.paused = true;
    this.world.leadershipDirty = true;
    actor.resumeFirst = command.resumeFirst ?? 'timers';
    actor.pauses++;
    world.fact({ fact: 'paused', node: actor.id });
    if (command.forMs !== undefined) {
      const until = world.us + Math.round(command.forMs * 1000);
      world.schedule(until, 'resume', actor, actor.pauses, index);
    }
    return null;
  }

  private resume(actor: Actor): CommandSkipReason | null {
    if (!actor.paused) return 'notPaused';
    this.stepper.resume(actor);
    return null;
  }

  /**
   * Changes a node's clock. A new rate reschedules the timers that are not yet due. A jump affects
   * only the wall clock.
   */
  private clock(actor: Actor, command: CommandOf<'clock'>): CommandSkipReason | null {
    const { world, stepper } = this;
    const { us } = world;
    const jumpUs = Math.round((command.jumpMs ?? 0) * 1000);
    const { ppm: before, aheadUs } = actor.clock;
    const ppm = command.ppm ?? before;
    actor.clock = {
      trueUs: us,
      localUs: getNodeLocalTime(actor, us),
      aheadUs: aheadUs + jumpUs,
      ppm,
    };
    for (const [index, slot] of actor.slots.entries()) {
      if (!slot.armed || ppm === before || slot.dueUs <= us) continue;
      stepper.effects.arm(
        actor,
        index,
        toSimulationDueTime(actor.clock, slot.localUs, us),
        slot.localUs,
      );
    }
    const readsWall = actor.parts.some(({ part }) => part.wallClock?.(actor.env.params) === true);
    world.fact({ fact: 'clock', node: actor.id, ppm, jumpUs, readsWall });
    return null;
  }

  /**
   * Fires a node's timer now, even if the timer is not set. The default is the failure detection
   * timer.
   */
  private timeout(
    actor: Actor,
    timer: string | undefined,
    key: string | undefined,
  ): CommandSkipReason | null {
    if (!actor.up) return 'down';
    if (actor.paused) return 'paused';
    const { effects } = this.stepper;
    const { parts } = actor;
    const name = timer ?? parts.find(({ part }) => part.suspect)?.part.suspect ?? '';
    const place = parts.findIndex(({ part }) => part.timers.includes(name));
    if (place < 0) return 'noTimer';
    const { world } = this;
    const slot = effects.slotOf(actor, place, name, key ?? '');
    if (actor.started && !canFireTimer(actor, slot)) return 'timerNotSet';
    if (actor.started) world.fireTimerNow(actor, slot);
    else world.earlyTimeouts = [...world.earlyTimeouts, { actor: actor.index, slot }];
    return null;
  }

  private act(
    actor: Actor,
    { action, args = null }: CommandOf<'act'>,
    command: number,
  ): CommandSkipReason | null {
    if (!actor.up) return 'down';
    if (!Object.hasOwn(actor.parts[0]?.part.actions ?? {}, action)) return 'noAction';
    this.world.scheduleImmediate('asked', actor, { command, action, args });
    return null;
  }

  /**
   * Changes algorithm parameters. Handlers see the new values from their next step, and running
   * timers keep their due times.
   */
  private setParams(change: { readonly [name: string]: Json }): CommandResult {
    const { world } = this;
    world.setParamTable(changeSharedParams(world.spec.algorithm, world.paramTable, change));
    world.fact({ fact: 'params', params: world.paramTable.given });
    return { actors: world.actors };
  }

  /**
   * Overrides parameters on some nodes. A parameter that a process reads only at startup can be
   * changed only while the node is down, as in a rolling restart.
   */
  private setNodeParams(
    targets: CommandTargets,
    change: { readonly [name: string]: Json },
    finder: CommandTargetResolver,
  ): CommandResult {
    const { world } = this;
    const { algorithm } = world.spec;
    const needsRestart = algorithm.params.some(
      ({ name, live }) => live !== true && Object.hasOwn(change, name),
    );
    const result = finder.each(targets, ({ candidate, up }) => {
      if (!candidate) return 'unsupportedTarget';
      return needsRestart && up ? 'needsRestart' : null;
    });
    if (typeof result === 'string') return result;
    const nodes = result.actors.map(({ index }) => index);
    world.setParamTable(changeNodeParams(algorithm, world.paramTable, nodes, change));
    return result;
  }
}
