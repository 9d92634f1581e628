/** The assumptions, and the differences from client-go. */
import type { Fact, Step } from '../../../engine/protocol';
import type { About } from '../../../sdk/types';
import { didStepApplyRule, getFactsEmittedByStep } from '../../shared/stepPredicates';
import type { CandidateState, Params } from '../protocol/types';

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
  const { deadline, triedUs } = step.before as CandidateState;
  return deadline !== null && triedUs <= deadline - (step.params as Params).actUs;
}

export const about: About = {
  assumptions: [
    'The API server never loses data. A candidate must be able to reach it to become or remain the leader.',
    'Clocks do not need to be synchronized, but the ratio between their rates must not exceed leaseDurationMs / (renewDeadlineMs + retryPeriodMs). Otherwise, split brain is possible.',
    'A paused leader cannot step down, and the Lease object provides no fencing. Any resource that the leader modifies needs its own fencing mechanism.',
  ],
  differences: [
    {
      text: 'A leader steps down retryPeriodMs + renewDeadlineMs after sending its last successful renewal. client-go measures from the reply, so a real leader steps down one round trip later, or later still if the process is paused between two rounds.',
      appliesTo: stopsBetweenRounds,
    },
    {
      text: 'In this simulation, a process that loses leadership remains a candidate and can become the leader again. Real Kubernetes components exit and are restarted with a new identity.',
      appliesTo: regainsLeadership,
    },
    'The API server is modeled as a single server rather than being backed by a replicated etcd cluster. Candidates poll the Lease object instead of watching it.',
  ],
};
