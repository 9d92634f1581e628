/**
 * Engine mutants. Each patches one bug into an engine method for the duration of a run, breaking a
 * guarantee that all algorithms and properties rely on.
 */
import type { Actor, MessageEnvelope, TimerSlot } from '../../engine/nodes/simulatedNode';
import { CommandExecutor } from '../../engine/commands/commandExecutor';
import { StaleEventFilter } from '../../engine/staleEventFilter';
import { EffectExecutor } from '../../engine/nodes/handlerEffectExecutor';
import { NetworkLinks } from '../../engine/network/networkLinks';
import { EventStepper } from '../../engine/eventStepper';
import { MESSAGE_STATUS_CODES } from '../../engine/packedTrace';
import { World } from '../../engine/simulationState';
import type { EventQueueItem } from '../../engine/simulationState';
import type { Mutant } from '../../fuzz/mutation/types';

/** A buggy replacement that receives the object, the original method and its arguments. */
type BuggyMethod<S, A extends unknown[], R> = (
  self: S,
  original: (...args: A) => R,
  ...args: A
) => R;

/** Replaces a method during a run, and restores the original even if the run throws. */
function patchMethod<S extends object, A extends unknown[], R>(
  prototype: S,
  method: string,
  buggy: BuggyMethod<S, A, R>,
): Mutant['runWithBug'] {
  return (algorithm, play) => {
    if (!(method in prototype)) throw new Error(`Cannot patch unknown method ${method}`);
    const original = Reflect.get(prototype, method) as (this: S, ...args: A) => R;
    function broken(this: S, ...args: A): R {
      return buggy(this, (...given) => original.apply(this, given), ...args);
    }
    Reflect.set(prototype, method, broken);
    try {
      return play(algorithm);
    } finally {
      Reflect.set(prototype, method, original);
    }
  };
}

function createEngineMutant(
  id: string,
  breaks: string,
  noticedBy: readonly string[],
  exhibit: Mutant['runWithBug'],
): Mutant {
  return { id, of: 'engine', breaks, detectedBy: noticedBy, runWithBug: exhibit };
}

/**
 * Some bugs affect only one message in this many, because affecting all would be too easy to
 * detect.
 */
const AFFECTED_MESSAGE_INTERVAL = 16;
const isAffected = (flying: MessageEnvelope): boolean =>
  flying.sent >= 0 && flying.number % AFFECTED_MESSAGE_INTERVAL === 0;

const canceledTimerFires = patchMethod<EffectExecutor, [Actor, number, string, string], void>(
  EffectExecutor.prototype,
  'cancelTimer',
  (self, original, actor, part, name, key) => {
    const slot = actor.slots[self.slotOf(actor, part, name, key)] as TimerSlot;
    const wasArmed = slot.armed;
    original(actor, part, name, key);
    slot.armed = wasArmed;
  },
);

const fifoBroken = patchMethod<NetworkLinks, [number, number], number>(
  NetworkLinks.prototype,
  'inOrder',
  (self, _original, link, us) => self.noteDue(link, us),
);

/** Delivers a message that should not be delivered now, whenever `shouldDeliver` is true. */
function deliverWronglyWhen(
  shouldDeliver: (stepper: EventStepper, actor: Actor, flying: MessageEnvelope) => boolean,
): Mutant['runWithBug'] {
  return patchMethod<EventStepper, [Actor, MessageEnvelope], void>(
    EventStepper.prototype,
    'arrive',
    (self, original, actor, flying) => {
      const isIdle = actor.writing === null;
      if (flying.plannedFate === 0 && isIdle && shouldDeliver(self, actor, flying)) {
        self['deliver'](actor, flying);
      } else original(actor, flying);
    },
  );
}

const deliversToCrashedNode = deliverWronglyWhen((_stepper, actor) => !actor.up);
const cutIgnored = deliverWronglyWhen((stepper, actor, { from, to }) => {
  return actor.up && !actor.paused && stepper['world'].links.isCut(from, to);
});
const deliversToPausedNode = deliverWronglyWhen((_stepper, actor) => actor.up && actor.paused);

const deliversLostMessage = patchMethod<EventStepper, [Actor, MessageEnvelope], void>(
  EventStepper.prototype,
  'arrive',
  (_self, original, actor, flying) => {
    original(
      actor,
      flying.plannedFate === MESSAGE_STATUS_CODES.lost ? { ...flying, plannedFate: 0 } : flying,
    );
  },
);

const restartKeepsMemory = patchMethod<World, [Actor], void>(
  World.prototype,
  'resetVolatileState',
  () => undefined,
);

const writeLost = patchMethod<EffectExecutor, [Actor], void>(
  EffectExecutor.prototype,
  'release',
  (_self, original, actor) => {
    const before = actor.parts.map(({ durable }) => durable);
    original(actor);
    actor.parts.forEach((runtime, part) => {
      runtime.durable = before[part] ?? runtime.durable;
    });
  },
);

const tornWrite = patchMethod<CommandExecutor, [Actor], unknown>(
  CommandExecutor.prototype,
  'crash',
  (_self, original, actor) => {
    const begun = actor.writing?.durables;
    actor.parts.forEach((runtime, part) => {
      runtime.durable = begun?.[part] ?? runtime.durable;
    });
    return original(actor);
  },
);

const timerOutlivesCrash = patchMethod<CommandExecutor, [Actor], unknown>(
  CommandExecutor.prototype,
  'crash',
  (_self, original, actor) => {
    const armed = actor.slots.map((slot) => ({ ...slot }));
    const missed = original(actor);
    actor.slots.splice(0, actor.slots.length, ...armed);
    return missed;
  },
);

const deliveredTwice = patchMethod<EventStepper, [Actor, MessageEnvelope], void>(
  EventStepper.prototype,
  'deliver',
  (_self, original, actor, flying) => {
    original(actor, flying);
    if (isAffected(flying) && actor.writing === null) original(actor, flying);
  },
);

const LATE_US = 1_000_000;

const deliveredLate = patchMethod<EffectExecutor, [MessageEnvelope], void>(
  EffectExecutor.prototype,
  'launch',
  (_self, original, flying) => {
    original(isAffected(flying) ? { ...flying, arrivesUs: flying.arrivesUs + LATE_US } : flying);
  },
);

const messageVanishes = patchMethod<World, [number, Actor, MessageEnvelope], void>(
  World.prototype,
  'scheduleMessage',
  (_self, original, time, actor, flying) => {
    if (!isAffected(flying)) original(time, actor, flying);
  },
);

const inboxLost = patchMethod<EventStepper, [Actor], void>(
  EventStepper.prototype,
  'resume',
  (_self, original, actor) => {
    actor.inbox = [];
    original(actor);
  },
);

const timerLostInPause = patchMethod<StaleEventFilter, [Actor, EventQueueItem], boolean>(
  StaleEventFilter.prototype,
  'timerIsLive',
  (_self, original, actor, item) => {
    const { length } = actor.inbox;
    const isLive = original(actor, item);
    if (actor.paused) actor.inbox.length = Math.min(actor.inbox.length, length);
    return isLive;
  },
);

/** Counts sends across all runs in the process. No correct run may depend on such state. */
let globalSendCount = 0;

const dependsOnEarlierRuns = patchMethod<EffectExecutor, [MessageEnvelope], void>(
  EffectExecutor.prototype,
  'launch',
  (_self, original, flying) => {
    globalSendCount += 1;
    const lateUs = globalSendCount % 101 === 0 ? 1 : 0;
    original({ ...flying, arrivesUs: flying.arrivesUs + lateUs });
  },
);

export const engineMutants: readonly Mutant[] = [
  createEngineMutant('canceled-timer-fires', 'A canceled timer fires.', ['E5'], canceledTimerFires),
  createEngineMutant('fifo-violated', 'A FIFO link reorders messages.', ['E6'], fifoBroken),
  createEngineMutant(
    'delivers-to-crashed-node',
    'A message is handled by a node that is down.',
    ['E4'],
    deliversToCrashedNode,
  ),
  createEngineMutant(
    'partition-ignored',
    'A message is delivered over a link that is down.',
    ['E4'],
    cutIgnored,
  ),
  createEngineMutant(
    'delivers-to-paused-node',
    'A paused node handles messages.',
    ['E4', 'E11'],
    deliversToPausedNode,
  ),
  createEngineMutant(
    'lost-message-delivered',
    'A lost message is delivered anyway, after half of its delay.',
    ['E2'],
    deliversLostMessage,
  ),
  createEngineMutant(
    'restart-keeps-memory',
    'A node keeps its volatile state after a crash.',
    ['E5'],
    restartKeepsMemory,
  ),
  createEngineMutant(
    'write-lost',
    'A completed disk write is not persisted.',
    ['R1', 'R6', 'R9', 'R10'],
    writeLost,
  ),
  createEngineMutant(
    'interrupted-write-persists',
    'A disk write is persisted even though a crash interrupted it.',
    ['E5'],
    tornWrite,
  ),
  createEngineMutant(
    'timer-outlives-crash',
    'A timer that was set before a crash fires after it.',
    ['E5'],
    timerOutlivesCrash,
  ),
  createEngineMutant(
    'delivered-twice',
    'One message in 16 is handled twice.',
    ['E2'],
    deliveredTwice,
  ),
  createEngineMutant(
    'delay-exceeds-limit',
    'One message in 16 takes a second longer than its link allows.',
    ['E2', 'E3'],
    deliveredLate,
  ),
  createEngineMutant(
    'message-vanishes',
    'One message in 16 is neither delivered nor reported as dropped.',
    ['E3'],
    messageVanishes,
  ),
  createEngineMutant(
    'inbox-lost',
    'The messages queued for a paused node are lost.',
    ['E3', 'E11'],
    inboxLost,
  ),
  createEngineMutant(
    'timer-lost-in-pause',
    'A timer that expires during a pause never fires.',
    ['E11'],
    timerLostInPause,
  ),
  createEngineMutant(
    'nondeterministic-delay',
    'Message delays depend on earlier runs.',
    ['nondeterminism'],
    dependsOnEarlierRuns,
  ),
];
