/**
 * E11: a paused node handles no events and loses none. Its clock keeps running, and it processes
 * its inbox when it resumes.
 */
import type { Fact, NodeId, Step } from '../../engine/protocol';
import { breach, history, remembering } from '../history';
import type { Breach, Property } from '../types';
import { resumeOrder } from './resumes';

/** Timers that have become due wait in the inbox like messages. */
function overdue(step: Step, node: NodeId): number {
  const { timers } = step.world.node(node);
  return timers.filter((timer) => timer.dueUs < step.event.us).length;
}

export const heldBreath: Property = {
  id: 'E11',
  kind: 'MUST',
  claim:
    'A paused node handles no events. Messages and expired timers wait in its inbox, and are handled on resume in the order that the pause command specified.',
  assumes: '',
  source: 'the engine: pause and resume',
  start: () => {
    const order = resumeOrder();
    /** The last observed inbox size of each paused node. */
    const held = history<NodeId, number>();
    const resumed = (step: Step, fact: Fact & { readonly fact: 'resumed' }): Breach | null => {
      const { node } = fact;
      const { inbox } = step.world.node(node);
      const before = held.get(node) ?? 0;
      held.delete(node);
      if (inbox < before) {
        return breach(
          step,
          `the inbox of ${node} shrank from ${before} to ${inbox} during its pause`,
          [node],
        );
      }
      // Held timers are overdue too, but do not wait in the inbox.
      const due = step.world.holding.includes('timers') ? 0 : overdue(step, node);
      if (inbox >= due) return null;
      return breach(
        step,
        `${due} timers expired on ${node} during its pause, but its inbox contains ${inbox}`,
        [node],
      );
    };
    /** A waiting message that the user drops leaves the inbox before its drop event. */
    const robbed = (step: Step, fact: Fact & { readonly fact: 'command' }): void => {
      if (fact.deed.do !== 'drop') return;
      for (const node of fact.targets) {
        const { inbox } = step.world.node(node);
        if (held.get(node) === inbox + 1) held.set(node, inbox);
      }
    };
    const looked = (step: Step): Breach | null => {
      const { node } = step;
      const before = node === null ? undefined : held.get(node);
      if (node === null || before === undefined) return null;
      // A node that is paused at the time it starts still runs its start handler.
      const isStarting = step.event.kind === 'start' || step.event.kind === 'restart';
      if (step.before !== null && !isStarting) {
        return breach(step, `${node} handled a ${step.event.kind} event while it was paused`, [
          node,
        ]);
      }
      const { inbox } = step.world.node(node);
      held.set(node, inbox);
      if (inbox >= before) return null;
      return breach(
        step,
        `the inbox of ${node} shrank from ${before} to ${inbox} while the node was paused`,
        [node],
      );
    };
    return remembering([held, ...order.memory], {
      see: (step, facts) => {
        const found = looked(step) ?? order.see(step, facts);
        if (found !== null) return found;
        for (const fact of facts) {
          if (fact.fact === 'paused') held.set(fact.node, step.world.node(fact.node).inbox);
          if (fact.fact === 'crashed') held.delete(fact.node);
          if (fact.fact === 'command') robbed(step, fact);
          const wrong = fact.fact === 'resumed' ? resumed(step, fact) : null;
          if (wrong !== null) return wrong;
        }
        return null;
      },
    });
  },
};
