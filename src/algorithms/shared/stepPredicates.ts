/** Predicates on a step that several algorithms share, mainly for `Deviation.appliesTo`. */
import type { Fact, Micros, Step } from '../../engine/protocol';

export function didStepApplyRule({ effects }: Step, id: string): boolean {
  return effects.some((effect) => effect.do === 'rule' && effect.id === id);
}

/** True if the step starts a disk write that blocks its node for at least `us`. */
export function didStepBlockOnDisk({ effects, node, world }: Step, us: Micros): boolean {
  return effects.some(
    (effect) =>
      effect.do === 'persist' &&
      (effect.writeUs >= us || (node !== null && world.node(node).diskStuck)),
  );
}

/** Returns the facts at the end of `facts` that this step emitted. */
export function getFactsEmittedByStep({ event }: Step, facts: readonly Fact[]): readonly Fact[] {
  let first = facts.length;
  while (facts[first - 1]?.event === event.number) first--;
  return facts.slice(first);
}

/** True if the step wipes the log of a Raft server. */
export function didStepWipeLog(step: Step, facts: readonly Fact[]): boolean {
  if (step.event.kind !== 'command') return false;
  return getFactsEmittedByStep(step, facts).some(
    (fact) =>
      fact.fact === 'wiped' &&
      !fact.keep.includes('log') &&
      step.world.node(fact.node).kind === 'replica',
  );
}
