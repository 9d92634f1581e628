/** What lookouts are made of: roles followed through a run, rules applied, two leaders at once. */
import type { Fact, NodeId, Step } from '../../engine/protocol';
import { SelfBelievers } from './facts';
import type { Lookout, Sight } from './types';

/** A node that is down has this role; it is none of an algorithm's. */
const DOWN = 'down';

/** Nodes asking and roles lost, as far as lookouts need them. */
export class Roles {
  private readonly now = new Map<NodeId, string>();
  private readonly lost = new Map<NodeId, string>();

  /** The role in which a node that comes back now had crashed; null: it does not come back. */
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

/** True if the step applied that rule. */
export function applied(step: Step, rule: string): boolean {
  return step.effects.some((effect) => effect.do === 'rule' && effect.id === rule);
}

/** Two leaders at once, in attempts of their own. */
export const together: Lookout = (_run, saw) => {
  const believers = new SelfBelievers();
  return (_step, facts) => {
    for (const fact of facts) believers.note(fact);
    if (facts.length > 0 && believers.differ) saw('two-leaders');
  };
};

/** Something that must be seen: once in the swarm, if nothing else is said. */
export function sight(id: string, what: string, more: Partial<Sight> = {}): Sight {
  return { id, what, share: 0, where: 'swarm', ...more };
}
