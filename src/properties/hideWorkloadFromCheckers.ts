/**
 * Hides a workload from an algorithm's checkers, which know only the algorithm's own nodes and
 * messages. A workload step, or the completion of a workload's disk write, appears to them as a
 * step with no node.
 */
import type { StepEffect, NodeId, Step } from '../engine/protocol';
import { createRewindableMap, createStatefulChecker } from './rewindableState';
import { NO_OP_CHECKER } from './conditionalProperties';
import type { Property } from './types';

/**
 * The name of the workload's protocol layer. It is the outermost layer only in workload-only nodes.
 */
const WORKLOAD_LAYER = 'app';

const NO_NODE = { node: null, before: null, after: null, message: null, from: null } as const;

/**
 * Wraps properties so that their checkers do not see the workload. `messages` lists the workload's
 * message types.
 */
export function hideWorkloadFromProperties(
  properties: readonly Property[],
  messages: readonly string[],
): readonly Property[] {
  const types = new Set(messages);
  const isWorkloadEffect = (effect: StepEffect): boolean => {
    if (effect.do === 'send') return types.has(effect.message.type);
    return effect.do === 'rule' && effect.part === WORKLOAD_LAYER;
  };
  const isWorkloadStep = ({ part, message, event }: Step): boolean =>
    part === WORKLOAD_LAYER ||
    event.timer?.part === WORKLOAD_LAYER ||
    (message !== null && types.has(message.type));
  const stripWorkloadEffects = cacheLast((step) => {
    const { effects } = step;
    if (!effects.some(isWorkloadEffect)) return step;
    return { ...step, effects: effects.filter((effect) => !isWorkloadEffect(effect)) };
  });
  // Remove each property's step filter, because the filter would see steps before the workload is
  // hidden.
  return properties.map(({ subscribesTo: _subscribesTo, ...property }) => ({
    ...property,
    start: (run) => {
      const checker = property.start(run);
      if (checker === NO_OP_CHECKER) return checker;
      /** Nodes with a workload disk write in progress. */
      const writing = createRewindableMap<NodeId, true>();
      const filterStep = (step: Step): Step => {
        const { node, event } = step;
        if (node === null)
          return isWorkloadStep(step) ? hideStep(step) : stripWorkloadEffects(step);
        const isWorkloadWriteEnd = event.kind === 'written' && writing.get(node) === true;
        if (isWorkloadWriteEnd || event.kind === 'restart') writing.delete(node);
        if (isWorkloadWriteEnd) return hideStep(step);
        if (!isWorkloadStep(step)) return stripWorkloadEffects(step);
        if (step.effects.some(isSlowWrite)) writing.set(node, true);
        return hideStep(step);
      };
      return createStatefulChecker([checker, writing], {
        ...checker,
        see: (step, facts) => checker.see(filterStep(step), facts),
      });
    },
  }));
}

const isSlowWrite = (effect: StepEffect): boolean => effect.do === 'persist' && effect.writeUs > 0;

/** Caches the last result of `transform`, because all checkers ask for the same step in a row. */
function cacheLast(transform: (step: Step) => Step): (step: Step) => Step {
  let last: { readonly input: Step; readonly output: Step } | null = null;
  return (input) => {
    if (last?.input !== input) last = { input, output: transform(input) };
    return last.output;
  };
}

const hideStep = cacheLast((step) => {
  const { within: _within, ...rest } = step;
  return { ...rest, ...NO_NODE, effects: [] };
});
