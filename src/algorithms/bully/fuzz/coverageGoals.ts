/**
 * Coverage goals for fuzzing Bully: concurrent elections, a restart of the highest node, a late OK
 * and split brain.
 */
import type { Step } from '../../../engine/protocol';
import type { CheckerRunInfo } from '../../../properties/types';
import {
  NodeRoleTracker,
  hasAppliedRule,
  createCoverageGoal,
  twoLeadersCoverageObserver,
} from '../../../fuzz/coverage/coverageObserverHelpers';
import type { CoverageObserver, AlgorithmCoverageGoals } from '../../../fuzz/coverage/types';

/** True if the node with the highest ID restarts in this step while another node is the leader. */
function isHighestPreemptingLeader(run: CheckerRunInfo, step: Step): boolean {
  const ranked = run.candidates.slice().sort((a, b) => run.rank(b) - run.rank(a));
  const isHighestRestart = step.event.kind === 'restart' && step.node === ranked[0];
  return isHighestRestart && step.world.leaderships.some(({ node }) => node !== step.node);
}

const electionObserver: CoverageObserver = (run, reportGoal) => {
  const roles = new NodeRoleTracker();
  return (step, facts) => {
    if (isHighestPreemptingLeader(run, step)) reportGoal('highest-returns');
    for (const fact of facts) roles.note(fact);
    const electing = run.candidates.filter((id) => roles.of(id) === 'electing');
    if (facts.length > 0 && electing.length > 1) reportGoal('elections-at-once');
    const isLateOk = hasAppliedRule(step, 'OK2') && roles.of(step.node) === 'leader';
    if (isLateOk) reportGoal('answer-too-late');
  };
};

export const coverageGoals: AlgorithmCoverageGoals = {
  observers: [twoLeadersCoverageObserver, electionObserver],
  goals: [
    createCoverageGoal('elections-at-once', 'Two nodes hold elections at the same time'),
    createCoverageGoal(
      'highest-returns',
      'The highest node restarts while another node is the coordinator',
    ),
    createCoverageGoal(
      'answer-too-late',
      'An OK reaches a node that has already declared itself coordinator',
    ),
    createCoverageGoal('two-leaders', 'Two leaders at the same time'),
  ],
};
