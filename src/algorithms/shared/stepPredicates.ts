/**
 * Predicates on a simulation step that several algorithms share. Most detect whether a deviation
 * from the paper affects the step (`Deviation.appliesTo`).
 */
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

/** Returns the event records (facts) that this step produced, which are at the end of `facts`. */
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
