/**
 * Engine self-check E12: an event that the user holds back does not occur until it is released. It
 * then occurs immediately, or at its due time if that is later.
 */
import type { Fact, HeldEventKind, Micros, NodeId, Step, TimerView } from '../../engine/protocol';
import {
  createViolation,
  createRewindableValue,
  createRewindableMap,
  createStatefulChecker,
} from '../rewindableState';
import type { RewindableValue, RewindableMap } from '../rewindableState';
import type { Violation, Property } from '../types';
import { createInboxTracker } from './pendingSendLog';

interface CheckerState {
  readonly kinds: RewindableValue<readonly HeldEventKind[]>;
  readonly nodes: RewindableValue<readonly NodeId[]>;
  /** Released events by key, with the time at which each must occur, or -1 if unknown. */
  readonly free: RewindableMap<string, Micros>;
  /**
   * Events that were already waiting in an inbox when the user began holding events back. These are
   * not held.
   */
  readonly older: RewindableMap<string, true>;
  /** Released timers that have not fired yet. */
  readonly awaited: RewindableValue<readonly ReleasedTimer[]>;
}

interface ReleasedTimer {
  readonly node: NodeId;
  readonly name: string;
  readonly key: string;
  readonly us: Micros;
}

const EMPTY: readonly never[] = [];
const messageKey = (sent: number): string => `message ${sent}`;
const timerKey = (node: NodeId, name: string, key: string): string => `${node}/${name}/${key}`;
const writeKey = (node: NodeId): string => `write ${node}`;

function isOnHold({ kinds, nodes }: CheckerState, kind: HeldEventKind, node: NodeId): boolean {
  return kinds.now.includes(kind) && nodes.now.includes(node);
}

/** Describes the step's event if it is of a kind that can be held; otherwise returns null. */
function getHoldableEvent(
  step: Step,
  hadArrived: boolean,
): { readonly kind: HeldEventKind; readonly name: string; readonly what: string } | null {
  const { node, event } = step;
  if (node === null) return null;
  const { message, timer } = event;
  if ((event.kind === 'deliver' || event.kind === 'arrive') && message !== null) {
    // A node's message to itself is part of its step and cannot be held.
    if (message < 0 || hadArrived) return null;
    return { kind: 'messages', name: messageKey(message), what: `message ${message}` };
  }
  if (event.kind === 'timer' && timer !== null) {
    const name = timerKey(node, timer.name, timer.key);
    return { kind: 'timers', name, what: `timer ${timer.name}` };
  }
  if (event.kind !== 'written') return null;
  return { kind: 'writes', name: writeKey(node), what: 'the disk write' };
}

/** Reports a held event that occurred, or a released event that occurred before it was due. */
function checkNotEarly(memory: CheckerState, step: Step, hadArrived: boolean): Violation | null {
  const holdable = getHoldableEvent(step, hadArrived);
  const { node } = step;
  if (holdable === null || node === null) return null;
  const { kind, name, what } = holdable;
  const chosen = memory.free.get(name);
  const mayHappen = step.byHand || chosen !== undefined || memory.older.get(name) === true;
  if (!mayHappen && isOnHold(memory, kind, node)) {
    return createViolation(step, `${what} was processed on ${node} while ${kind} were on hold`, [
      node,
    ]);
  }
  if (chosen === undefined || step.event.us >= chosen) return null;
  const early = (chosen - step.event.us) / 1000;
  return createViolation(
    step,
    `${what} on ${node} was released and processed ${early} ms before it was due`,
    [node],
  );
}

/**
 * Reports a released timer that should have fired by now, because its node was free to handle it.
 */
function checkNotLate({ awaited }: CheckerState, step: Step): Violation | null {
  const { us } = step.event;
  const isOpen = ({ node, name, key, us: dueUs }: ReleasedTimer): boolean => {
    const { up, timers } = step.world.node(node);
    const isSameTimer = (timer: TimerView): boolean =>
      timer.name === name && timer.key === key && timer.dueUs <= dueUs;
    return up && timers.some(isSameTimer);
  };
  const open = awaited.now.filter(isOpen);
  awaited.now = open.length === 0 ? EMPTY : open;
  const late = open.find((one) => {
    // On a busy or paused node the timer waits in the inbox, which another property checks.
    const { paused, writingUntilUs, inbox } = step.world.node(one.node);
    return us > one.us && !paused && writingUntilUs === null && inbox === 0;
  });
  if (late === undefined) return null;
  const { node, name } = late;
  return createViolation(
    step,
    `timer ${name} on ${node} was released but did not fire when it was due`,
    [node],
  );
}

/**
 * Forgets earlier releases of the timers and disk writes that this step set, canceled or started.
 */
function clearStaleReleases({ free, older, awaited }: CheckerState, step: Step): void {
  const { node, event } = step;
  if (node === null) return;
  const clear = (name: string): void => {
    free.delete(name);
    older.delete(name);
  };
  if (event.timer !== null) clear(timerKey(node, event.timer.name, event.timer.key));
  if (event.kind === 'written') clear(writeKey(node));
  for (const effect of step.effects) {
    if (effect.do === 'persist') clear(writeKey(node));
    if (effect.do !== 'setTimer' && effect.do !== 'cancelTimer') continue;
    clear(timerKey(node, effect.name, effect.key));
    const { name, key } = effect;
    const isOther = (one: ReleasedTimer): boolean =>
      one.node !== node || one.name !== name || one.key !== key;
    if (!awaited.now.every(isOther)) awaited.now = awaited.now.filter(isOther);
  }
}

function recordHold(
  memory: CheckerState,
  step: Step,
  kinds: readonly HeldEventKind[],
  targets: readonly NodeId[],
): void {
  const { older } = memory;
  const { us } = step.event;
  for (const id of kinds.length === 0 ? EMPTY : targets) {
    const { timers, writingUntilUs } = step.world.node(id);
    if (!isOnHold(memory, 'timers', id)) {
      for (const { name, key, dueUs } of timers) {
        if (dueUs <= us) older.set(timerKey(id, name, key), true);
      }
    }
    const isOverdue = writingUntilUs !== null && writingUntilUs <= us;
    if (isOverdue && !isOnHold(memory, 'writes', id)) older.set(writeKey(id), true);
  }
  // A new `hold` command also holds back events that were released earlier but are not due yet.
  if (kinds.length > 0) memory.awaited.now = EMPTY;
  memory.kinds.now = kinds;
  memory.nodes.now = targets;
}

/** Refreshes the due times of a node's released timers. */
function updateDueTimes({ free, awaited }: CheckerState, step: Step, node: NodeId): void {
  for (const { name, key, dueUs } of step.world.node(node).timers) {
    const timer = timerKey(node, name, key);
    if (free.get(timer) !== undefined) free.set(timer, dueUs);
  }
  awaited.now = awaited.now.filter(isOnOtherNode(node));
}

function recordRelease(
  memory: CheckerState,
  step: Step,
  fact: Fact & { readonly fact: 'command' },
): void {
  const { action } = fact;
  if (fact.effect === 'missed') return;
  // Forcing a timer or changing a clock changes due times.
  if (action.do === 'timeout' || action.do === 'clock') {
    for (const node of fact.targets) updateDueTimes(memory, step, node);
  }
  if (action.do !== 'choose') return;
  const { us } = step.event;
  if (fact.message !== undefined) memory.free.set(messageKey(fact.message), -1);
  if ('message' in action) return;
  for (const node of fact.targets) {
    const { timers, writingUntilUs } = step.world.node(node);
    if ('write' in action) {
      memory.free.set(writeKey(node), Math.max(us, writingUntilUs ?? us));
      continue;
    }
    const key = action.key ?? '';
    const armed = timers.find((timer) => timer.name === action.timer && timer.key === key);
    const dueUs = Math.max(us, armed?.dueUs ?? us);
    memory.free.set(timerKey(node, action.timer, key), dueUs);
    memory.awaited.now = [...memory.awaited.now, { node, name: action.timer, key, us: dueUs }];
  }
}

export const heldEventsWaitForReleaseProperty: Property = {
  id: 'E12',
  kind: 'MUST',
  claim:
    'A held event does not occur until it is released. A released event occurs immediately, or at its scheduled time if that is later.',
  assumes: '',
  source: 'the engine: hold, choose, unhold',
  start: () => {
    const memory: CheckerState = {
      kinds: createRewindableValue<readonly HeldEventKind[]>(EMPTY),
      nodes: createRewindableValue<readonly NodeId[]>(EMPTY),
      free: createRewindableMap(),
      older: createRewindableMap(),
      awaited: createRewindableValue<readonly ReleasedTimer[]>(EMPTY),
    };
    const waiting = createInboxTracker();
    /** True once the user has held back any events. */
    const hasHeld = createRewindableValue(false);
    const { kinds, nodes, free, older, awaited } = memory;
    return createStatefulChecker([waiting.memory, hasHeld, kinds, nodes, free, older, awaited], {
      see: (step, facts) => {
        const { message } = step.event;
        const found =
          kinds.now.length === 0
            ? null
            : checkNotEarly(memory, step, message !== null && waiting.has(message));
        waiting.note(step);
        if (kinds.now.length > 0) hasHeld.now = true;
        // Keep forgetting outdated releases after holding ends, because a released timer may be set
        // again before the next `hold` command.
        if (hasHeld.now) clearStaleReleases(memory, step);
        const late = awaited.now.length === 0 ? null : checkNotLate(memory, step);
        for (const fact of facts) {
          if (fact.fact === 'holding') {
            const command = facts.find((one) => one.fact === 'command');
            const targets = command?.fact === 'command' ? command.targets : step.world.ids;
            recordHold(memory, step, fact.kinds, targets);
          }
          if (fact.fact === 'command') recordRelease(memory, step, fact);
        }
        return found ?? late;
      },
    });
  },
};

/** Creates a filter that drops the released timers of this node. */
function isOnOtherNode(node: NodeId): (one: ReleasedTimer) => boolean {
  return (one) => one.node !== node;
}
