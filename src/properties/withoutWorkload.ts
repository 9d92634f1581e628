/**
 * Hides a workload from an algorithm's checkers, which know only the algorithm's own nodes and
 * messages. A workload step, or the completion of a workload's disk write, appears to them as a
 * step with no node.
 */
import type { Effect, NodeId, Step } from '../engine/protocol';
import { history, remembering } from './history';
import { INACTIVE } from './inactive';
import type { Property } from './types';

/**
 * The name of the workload's protocol layer. It is the outermost layer only in workload-only nodes.
 */
const APP = 'app';

const NOBODY = { node: null, before: null, after: null, message: null, from: null } as const;

/**
 * Wraps properties so that their checkers do not see the workload. `messages` lists the workload's
 * message types.
 */
export function withoutWorkload(
  properties: readonly Property[],
  messages: readonly string[],
): readonly Property[] {
  const types = new Set(messages);
  const isOwn = (effect: Effect): boolean => {
    if (effect.do === 'send') return types.has(effect.message.type);
    return effect.do === 'rule' && effect.part === APP;
  };
  const isApps = ({ part, message, event }: Step): boolean =>
    part === APP || event.timer?.part === APP || (message !== null && types.has(message.type));
  const stripped = cacheLast((step) => {
    const { effects } = step;
    if (!effects.some(isOwn)) return step;
    return { ...step, effects: effects.filter((effect) => !isOwn(effect)) };
  });
  // A filter would get the steps before the workload is removed from them, so these checkers get every step.
  return properties.map(({ subscribesTo: _subscribesTo, ...property }) => ({
    ...property,
    start: (run) => {
      const checker = property.start(run);
      if (checker === INACTIVE) return checker;
      /** Nodes with a workload disk write in progress. */
      const writing = history<NodeId, true>();
      const seen = (step: Step): Step => {
        const { node, event } = step;
        if (node === null) return isApps(step) ? hidden(step) : stripped(step);
        const isEnd = event.kind === 'written' && writing.get(node) === true;
        if (isEnd || event.kind === 'restart') writing.delete(node);
        if (isEnd) return hidden(step);
        if (!isApps(step)) return stripped(step);
        if (step.effects.some(isSlow)) writing.set(node, true);
        return hidden(step);
      };
      return remembering([checker, writing], {
        ...checker,
        see: (step, facts) => checker.see(seen(step), facts),
      });
    },
  }));
}

const isSlow = (effect: Effect): boolean => effect.do === 'persist' && effect.writeUs > 0;

/** Every checker asks for the same step, so only the first one pays for the copy. */
function cacheLast(transform: (step: Step) => Step): (step: Step) => Step {
  let last: { readonly input: Step; readonly output: Step } | null = null;
  return (input) => {
    if (last?.input !== input) last = { input, output: transform(input) };
    return last.output;
  };
}

const hidden = cacheLast((step) => {
  const { within: _within, ...rest } = step;
  return { ...rest, ...NOBODY, effects: [] };
});
