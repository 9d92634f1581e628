/**
 * Situations that fuzzing must reach for Raft: two leaders, split votes, a deposed leader and log
 * repair.
 */
import type { Json, NodeId } from '../../../engine/protocol';
import type { Command, Scenario } from '../../../scenario/types';
import {
  NodeRoleTracker,
  hasAppliedRule,
  createCoverageGoal,
  twoLeadersCoverageObserver,
} from '../../../fuzz/coverage/coverageObserverHelpers';
import type { CoverageObserver, AlgorithmCoverageGoals } from '../../../fuzz/coverage/types';
import { createMinorityPartitionScenario } from './faultExperiments';
import {
  createRequestDuringTransferScenario,
  createDuplicateTimeoutNowScenario,
} from './optionalFeatureFaultExperiments';

const raftObserver: CoverageObserver = (_run, markReached) => {
  const roles = new NodeRoleTracker();
  /** The nodes that were candidates in each term. */
  const candidatesByTerm = new Map<number, Set<NodeId>>();
  const termsWithLeader = new Set<number>();
  let latestTerm = 0;
  return (step, facts) => {
    if (roles.of(step.node) === 'leader' && hasAppliedRule(step, 'T1')) markReached('overthrown');
    if (hasAppliedRule(step, 'AE5')) markReached('log-repaired');
    for (const fact of facts) {
      roles.note(fact);
      if (fact.fact === 'belief' && fact.leader === fact.node)
        termsWithLeader.add(fact.attempt ?? 0);
      if (fact.fact !== 'attempt') continue;
      const before = candidatesByTerm.get(latestTerm)?.size ?? 0;
      if (fact.key > latestTerm && before > 1 && !termsWithLeader.has(latestTerm))
        markReached('split-vote');
      latestTerm = Math.max(latestTerm, fact.key);
      candidatesByTerm.set(fact.key, (candidatesByTerm.get(fact.key) ?? new Set()).add(fact.node));
    }
  };
};

/**
 * Covers a learner that has not caught up, a learner crash, a change of several voters at once, and
 * removal of the leader.
 */
function createMembershipScenario(seed: string): Scenario {
  const change = (atMs: number, action: string, args: Json): Command => ({
    atMs,
    do: 'act',
    node: 'leader',
    action,
    args,
  });
  return {
    v: 2,
    algorithm: 'raft',
    nodes: 6,
    seed,
    initial: { leader: 'n1' },
    untilMs: 4000,
    params: { members: 3 },
    commands: [
      { atMs: [100, 150], do: 'cut', from: 'n4', to: 'rest' },
      change(200, 'addLearner', 'n4'),
      change(300, 'promote', 'n4'),
      { atMs: 400, do: 'heal' },
      { atMs: 500, do: 'crash', node: ['n4', 'n6'] },
      { atMs: 600, do: 'restart', node: ['n4', 'n6'] },
      change(1200, 'change', { add: ['n4', 'n5'], remove: 'n2' }),
      change(1201, 'remove', 'n3'),
      change(2000, 'remove', 'n1'),
    ],
  };
}

/** The leader crashes before it has committed a membership change. */
function createInterruptedChangeScenario(seed: string): Scenario {
  return {
    v: 2,
    algorithm: 'raft',
    nodes: 4,
    seed,
    initial: { leader: 'n1' },
    untilMs: 2000,
    params: { members: 3 },
    commands: [
      { atMs: 100, do: 'request', node: 'n1', op: { put: ['x', '1'] } },
      { atMs: 300, do: 'act', node: 'n1', action: 'addLearner', args: 'n4' },
      { atMs: 301, do: 'crash', node: 'n1' },
    ],
  };
}

/** n3 is in a later term than the one that n1 asks about. Random trials never enable this defect. */
function createStalePreVoteScenario(seed: string): Scenario {
  return {
    v: 2,
    algorithm: 'raft',
    nodes: 3,
    seed,
    initial: { terms: { n3: 5 } },
    untilMs: 100,
    params: { preVote: true, ignoreStalePreVote: true },
    commands: [{ atMs: 0, do: 'timeout', node: 'n1' }],
  };
}

export const coverageGoals: AlgorithmCoverageGoals = {
  observers: [twoLeadersCoverageObserver, raftObserver],
  goals: [
    createCoverageGoal(
      'two-leaders',
      'Two leaders in different terms at the same time, after the old leader is isolated (R12)',
      {
        share: 0.3,
        where: (seed) => createMinorityPartitionScenario(seed, 1700),
      },
    ),
    createCoverageGoal('split-vote', 'A term with several candidates and no winner'),
    createCoverageGoal('overthrown', 'A leader sees a higher term and steps down'),
    createCoverageGoal(
      'log-repaired',
      "A follower deletes entries that conflict with the leader's log",
    ),
  ],
  scenarioOverrides: {
    'rule:CR3': createRequestDuringTransferScenario,
    'rule:TL4': createRequestDuringTransferScenario,
    'rule:PV7': createStalePreVoteScenario,
    'rule:TN1': createDuplicateTimeoutNowScenario,
    // This rule needs a dedicated scenario, because random membership changes rarely pick the right
    // node at the right time.
    'rule:MC2': createMembershipScenario,
    'rule:MC3': createMembershipScenario,
    'rule:MC6': createMembershipScenario,
    'rule:MC7': createMembershipScenario,
    'rule:MC10': createInterruptedChangeScenario,
    'restart:learner': createMembershipScenario,
    'restart:outside': createMembershipScenario,
  },
};
