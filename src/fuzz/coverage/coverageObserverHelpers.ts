/**
 * Building blocks for coverage observers: role tracking, applied rules and split-brain detection.
 */
import type { Fact, NodeId, Step } from '../../engine/protocol';
import { SelfDeclaredLeaderTracker } from './finishedRunQueries';
import type { CoverageObserver, CoverageGoal } from './types';

/** A placeholder for a crashed node whose role is unknown. No algorithm uses this role name. */
const DOWN = 'down';

/** Tracks each node's current role and the role that it had when it crashed. */
export class NodeRoleTracker {
  private readonly now = new Map<NodeId, string>();
  private readonly lost = new Map<NodeId, string>();

  /**
   * Updates the tracked roles from a simulation record. If the record is a restart, returns the
   * role that the node had when it crashed, and otherwise null.
   */
  note(fact: Fact): string | null {
    if (fact.fact === 'role') this.now.set(fact.node, fact.role);
    if (fact.fact === 'crashed') this.lost.set(fact.node, this.now.get(fact.node) ?? DOWN);
    if (fact.fact !== 'up') return null;
    this.now.delete(fact.node);
    return this.lost.get(fact.node) ?? null;
  }

  of(node: NodeId | null): string | undefined {
    return node === null ? undefined : this.now.get(node);
  }
}

export function hasAppliedRule(step: Step, rule: string): boolean {
  return step.effects.some((effect) => effect.do === 'rule' && effect.id === rule);
}

/**
 * Reports the coverage goal `two-leaders` when two nodes believe that they lead in different terms
 * or ballots.
 */
export const twoLeadersCoverageObserver: CoverageObserver = (_run, markReached) => {
  const believers = new SelfDeclaredLeaderTracker();
  return (_step, facts) => {
    for (const fact of facts) believers.note(fact);
    if (facts.length > 0 && believers.hasDistinctAttempts) markReached('two-leaders');
  };
};

/**
 * Defines a situation that fuzzing must reach. By default, one random run that reaches it is
 * enough.
 */
export function createCoverageGoal(
  id: string,
  what: string,
  overrides: Partial<CoverageGoal> = {},
): CoverageGoal {
  return { id, what, share: 0, where: 'swarm', ...overrides };
}
