/**
 * Engine self-check E11: a paused node handles no events and loses none. Its clock keeps running,
 * and it processes its inbox when it resumes.
 */
import type { Fact, NodeId, Step } from '../../engine/protocol';
import { createViolation, createRewindableMap, createStatefulChecker } from '../rewindableState';
import type { Violation, Property } from '../types';
import { createInboxOrderAfterPauseChecker } from './inboxOrderAfterPauseChecker';

/** Timers that have become due wait in the inbox like messages. */
function countOverdueTimers(step: Step, node: NodeId): number {
  const { timers } = step.world.node(node);
  return timers.filter((timer) => timer.dueUs < step.event.us).length;
}

export const pausedNodeIsIdleProperty: Property = {
  id: 'E11',
  kind: 'MUST',
  claim:
    'A paused node handles no events. Messages and expired timers wait in its inbox, and are handled on resume in the order that the pause command specified.',
  assumes: '',
  source: 'the engine: pause and resume',
  start: () => {
    const order = createInboxOrderAfterPauseChecker();
    /** The last observed inbox size of each paused node. */
    const inboxSizes = createRewindableMap<NodeId, number>();
    const checkResume = (
      step: Step,
      fact: Fact & { readonly fact: 'resumed' },
    ): Violation | null => {
      const { node } = fact;
      const { inbox } = step.world.node(node);
      const before = inboxSizes.get(node) ?? 0;
      inboxSizes.delete(node);
      if (inbox < before) {
        return createViolation(
          step,
          `the inbox of ${node} shrank from ${before} to ${inbox} during its pause`,
          [node],
        );
      }
      // Held timers are overdue too, but do not wait in the inbox.
      const due = step.world.holding.includes('timers') ? 0 : countOverdueTimers(step, node);
      if (inbox >= due) return null;
      return createViolation(
        step,
        `${due} timers expired on ${node} during its pause, but its inbox contains ${inbox}`,
        [node],
      );
    };
    /** A waiting message that the user drops leaves the inbox before its drop event. */
    const trackManualDrop = (step: Step, fact: Fact & { readonly fact: 'command' }): void => {
      if (fact.action.do !== 'drop') return;
      for (const node of fact.targets) {
        const { inbox } = step.world.node(node);
        if (inboxSizes.get(node) === inbox + 1) inboxSizes.set(node, inbox);
      }
    };
    const checkPausedStep = (step: Step): Violation | null => {
      const { node } = step;
      const before = node === null ? undefined : inboxSizes.get(node);
      if (node === null || before === undefined) return null;
      // A node that is paused at the time it starts still runs its start handler.
      const isStarting = step.event.kind === 'start' || step.event.kind === 'restart';
      if (step.before !== null && !isStarting) {
        return createViolation(
          step,
          `${node} handled a ${step.event.kind} event while it was paused`,
          [node],
        );
      }
      const { inbox } = step.world.node(node);
      inboxSizes.set(node, inbox);
      if (inbox >= before) return null;
      return createViolation(
        step,
        `the inbox of ${node} shrank from ${before} to ${inbox} while the node was paused`,
        [node],
      );
    };
    return createStatefulChecker([inboxSizes, ...order.memory], {
      see: (step, facts) => {
        const found = checkPausedStep(step) ?? order.see(step, facts);
        if (found !== null) return found;
        for (const fact of facts) {
          if (fact.fact === 'paused') inboxSizes.set(fact.node, step.world.node(fact.node).inbox);
          if (fact.fact === 'crashed') inboxSizes.delete(fact.node);
          if (fact.fact === 'command') trackManualDrop(step, fact);
          const violation = fact.fact === 'resumed' ? checkResume(step, fact) : null;
          if (violation !== null) return violation;
        }
        return null;
      },
    });
  },
};
