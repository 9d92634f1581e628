/**
 * Part of engine self-check E11: a resumed node handles its timers first or its messages first, as
 * the pause command specified.
 */
import type { Fact, NodeId, Step, TimerView, Micros } from '../../engine/protocol';
import { createViolation, createRewindableMap } from '../rewindableState';
import type { Rewindable } from '../rewindableState';
import type { Violation } from '../types';

/** The messages and timers that were waiting when a pause ended. */
interface Backlog {
  readonly first: 'timers' | 'messages';
  /** The number of messages that had arrived and have not been handled yet. */
  readonly messages: number;
  /** Timers that were due. */
  readonly timers: readonly TimerView[];
}

export interface InboxOrderAfterPauseChecker {
  readonly memory: readonly Rewindable[];
  see(step: Step, facts: readonly Fact[]): Violation | null;
}

const isSame = (a: TimerView, b: TimerView): boolean =>
  a.name === b.name && a.key === b.key && a.dueUs === b.dueUs;

/**
 * Returns the timers and messages still waiting after this step. Returns null once only one of the
 * two kinds remains.
 */
function getRemainingBacklog(
  step: Step,
  node: NodeId,
  left: Backlog,
  leftInbox: boolean,
): Backlog | null {
  const armed = step.world.node(node).timers;
  const timers = left.timers.filter((due) => armed.some((timer) => isSame(timer, due)));
  const messages = left.messages - (leftInbox && left.messages > 0 ? 1 : 0);
  return timers.length === 0 || messages === 0 ? null : { ...left, timers, messages };
}

export function createInboxOrderAfterPauseChecker(): InboxOrderAfterPauseChecker {
  const order = createRewindableMap<NodeId, 'timers' | 'messages'>();
  /** The number of messages in each node's inbox. */
  const inbox = createRewindableMap<NodeId, number>();
  const waiting = createRewindableMap<number, true>();
  const backlogs = createRewindableMap<NodeId, Backlog>();

  const count = (node: NodeId, change: number): void => {
    inbox.set(node, Math.max(0, (inbox.get(node) ?? 0) + change));
  };

  /**
   * Updates the inbox counts. Returns true if the step delivered or dropped a message that was
   * waiting.
   */
  const trackInbox = (step: Step): boolean => {
    const { kind, message } = step.event;
    if (step.node === null || message === null) return false;
    if (kind === 'arrive') {
      waiting.set(message, true);
      count(step.node, 1);
    }
    if ((kind !== 'deliver' && kind !== 'drop') || waiting.get(message) !== true) return false;
    waiting.delete(message);
    count(step.node, -1);
    return true;
  };

  const check = (step: Step, leftInbox: boolean): Violation | null => {
    const { node, event } = step;
    const left = node === null ? undefined : backlogs.get(node);
    if (node === null || left === undefined || event.kind === 'arrive') return null;
    const { first, messages, timers } = left;
    const after = getRemainingBacklog(step, node, left, leftInbox);
    if (after === null) backlogs.delete(node);
    else backlogs.set(node, after);
    const [overtaken] = timers;
    if (leftInbox && event.kind === 'deliver' && first === 'timers' && overtaken !== undefined) {
      const why = `${node} handled a message before its ${overtaken.name} timer, although the pause specified timers first`;
      return createViolation(step, why, [node]);
    }
    if (event.kind !== 'timer' || first !== 'messages' || step.byHand) return null;
    const { name, key } = event.timer ?? { name: '', key: '' };
    if (!timers.some((timer) => timer.name === name && timer.key === key)) return null;
    const why = `${node} handled its ${name} timer before ${messages} waiting messages, although the pause specified messages first`;
    return createViolation(step, why, [node]);
  };

  const pause = ({
    action: command,
    effect,
    targets,
  }: Fact & { readonly fact: 'command' }): void => {
    if (command.do !== 'pause' || effect === 'missed') return;
    for (const node of targets) order.set(node, command.resumeFirst ?? 'timers');
  };

  const resume = (step: Step, node: NodeId): void => {
    const first = order.get(node);
    // A held timer is also due, but does not wait in the inbox.
    if (first === undefined || step.world.holding.includes('timers')) return;
    const us: Micros = step.event.us;
    const timers = step.world.node(node).timers.filter((timer) => timer.dueUs < us);
    const messages = inbox.get(node) ?? 0;
    if (messages > 0 && timers.length > 0) backlogs.set(node, { first, messages, timers });
  };

  return {
    memory: [order, inbox, waiting, backlogs],
    see: (step, facts) => {
      const leftInbox = trackInbox(step);
      const found = check(step, leftInbox);
      // Manually dropping a waiting message changes the backlog, so stop checking this node.
      if (leftInbox && step.byHand && step.node !== null) backlogs.delete(step.node);
      for (const fact of facts) {
        if (fact.fact === 'command') pause(fact);
        if (fact.fact === 'resumed') resume(step, fact.node);
        if (fact.fact === 'paused' || fact.fact === 'crashed') backlogs.delete(fact.node);
      }
      return found;
    },
  };
}
