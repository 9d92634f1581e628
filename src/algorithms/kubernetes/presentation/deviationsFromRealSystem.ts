/** Detects the differences from client-go that can change the outcome of a run. */
import type { DeviationFromSource, Fact, Step } from '../../../engine/protocol';
import { didStepApplyRule, getFactsEmittedByStep } from '../../shared/stepPredicates';
import type { KubernetesCandidateState, KubernetesParams } from '../protocol/types';

/**
 * True if a process becomes the leader again after losing leadership, without having restarted in
 * between.
 */
function regainsLeadership(step: Step, facts: readonly Fact[]): boolean {
  return getFactsEmittedByStep(step, facts).some((fresh) => {
    if (fresh.fact !== 'role' || fresh.role !== 'leader') return false;
    const last = facts.findLast(
      (fact) =>
        fact.event < fresh.event &&
        (fact.fact === 'crashed' || (fact.fact === 'role' && fact.role === 'leader')) &&
        fact.node === fresh.node,
    );
    return last?.fact === 'role';
  });
}

/**
 * True if a leader steps down without having made any attempt since its last renewal. client-go
 * would run a full round of retries first.
 */
function stopsBetweenRounds(step: Step): boolean {
  if (!didStepApplyRule(step, 'RD1')) return false;
  const { deadline, triedUs } = step.before as KubernetesCandidateState;
  return deadline !== null && triedUs <= deadline - (step.params as KubernetesParams).actUs;
}

export const deviationsFromClientGo: readonly DeviationFromSource[] = [
  { key: 'about.differs.1', appliesTo: stopsBetweenRounds },
  { key: 'about.differs.2', appliesTo: regainsLeadership },
];
