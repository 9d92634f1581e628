/**
 * Situations that fuzzing must reach for Raft: two leaders, split votes, a deposed leader and log
 * repair.
 */
import type { Command, Json, NodeId } from '../../../engine/protocol';
import {
  createCoverageGoal,
  hasAppliedRule,
  NodeRoleTracker,
  twoLeadersCoverageObserver,
} from '../../../fuzz/coverage/coverageObserverHelpers';
import type { AlgorithmCoverageGoals, CoverageObserver } from '../../../fuzz/coverage/types';
import type { Scenario } from '../../../scenario/types';
import { createFeatureScenario, createScenario, put, WRITE_TO_MINORITY } from './faultExperiments';

const termObserver: CoverageObserver = (_run, markReached) => {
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

function act(atMs: number, node: string, action: string, args: Json): Command {
  return { atMs, do: 'act', node, action, args };
}

/**
 * Covers a learner that has not caught up, a learner crash, a change of several voters at once, and
 * removal of the leader.
 */
function createMembershipScenario(seed: string): Scenario {
  const scenario = createScenario(seed, 4000, [
    { atMs: [100, 150], do: 'cut', from: 'n4', to: 'rest' },
    act(200, 'leader', 'addLearner', 'n4'),
    act(300, 'leader', 'promote', 'n4'),
    { atMs: 400, do: 'heal' },
    { atMs: 500, do: 'crash', node: ['n4', 'n6'] },
    { atMs: 600, do: 'restart', node: ['n4', 'n6'] },
    act(1200, 'leader', 'change', { add: ['n4', 'n5'], remove: 'n2' }),
    act(1201, 'leader', 'remove', 'n3'),
    act(2000, 'leader', 'remove', 'n1'),
  ]);
  return { ...scenario, nodes: 6, params: { members: 3 } };
}

/** The leader crashes before it has committed a membership change. */
function createInterruptedChangeScenario(seed: string): Scenario {
  const scenario = createScenario(seed, 2000, [
    put(100, 'n1', '1'),
    act(300, 'n1', 'addLearner', 'n4'),
    { atMs: 301, do: 'crash', node: 'n1' },
  ]);
  return { ...scenario, nodes: 4, params: { members: 3 } };
}

/** n3 is in a later term than the one that n1 asks about. Random trials never enable this defect. */
function createStalePreVoteScenario(seed: string): Scenario {
  return {
    ...createScenario(seed, 100, [{ atMs: 0, do: 'timeout', node: 'n1' }]),
    nodes: 3,
    initial: { terms: { n3: 5 } },
    params: { preVote: true, ignoreStalePreVote: true },
  };
}

/** A client request arrives during a leadership transfer. */
function createRequestDuringTransferScenario(seed: string): Scenario {
  return createFeatureScenario(seed, {}, [
    { atMs: [200, 300], do: 'partition', groups: [['n3'], ['rest']] },
    act(400, 'n1', 'transfer', { to: 'n3' }),
    put(450, 'n1', 'refused'),
  ]);
}

/**
 * The transfer target receives TimeoutNow twice, and is already in a higher term the second time.
 */
function createDuplicateTimeoutNowScenario(seed: string): Scenario {
  return createFeatureScenario(seed, {}, [
    { atMs: 300, do: 'set', network: { duplicate: 1 } },
    act(400, 'n1', 'transfer', { to: 'n3' }),
    { atMs: 450, do: 'set', network: { duplicate: 0 } },
  ]);
}

export const coverageGoals: AlgorithmCoverageGoals = {
  observers: [twoLeadersCoverageObserver, termObserver],
  goals: [
    createCoverageGoal(
      'two-leaders',
      'Two leaders in different terms at the same time, after the old leader is isolated (R12)',
      {
        share: 0.3,
        where: (seed) =>
          createScenario(seed, 2000, [...WRITE_TO_MINORITY, { atMs: 1700, do: 'heal' }]),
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
