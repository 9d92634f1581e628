/**
 * A test helper for services with clients. It runs a scenario up to a given time, records
 * everything that happens, and provides queries over that record.
 */
import { Kernel } from '../../../engine/kernel';
import type { Algorithm, Fact, NodeId, Step, WorldView } from '../../../engine/protocol';
import { Trace } from '../../../engine/packedTrace';
import { buildRunSpec } from '../../../scenario/buildRunSpec';
import { validateScenario } from '../../../scenario/validation/validateScenario';
import type { Scenario } from '../../../scenario/types';

/**
 * Parses a scenario with the strict validation used for share links. Throws if the scenario is
 * invalid.
 */
export function parseScenarioOrThrow(document: unknown, algorithm: Algorithm): Scenario {
  const checked = validateScenario(document, algorithm, 'link');
  if (!checked.ok) throw new Error(JSON.stringify(checked.problems));
  return checked.value;
}

export class ServiceTestRun {
  readonly kernel: Kernel;
  readonly trace: Trace;
  readonly steps: readonly Step[];
  readonly facts: readonly Fact[];
  readonly view: WorldView;

  constructor(scenario: Scenario, algorithm: Algorithm) {
    const spec = buildRunSpec(scenario, algorithm);
    const steps: Step[] = [];
    const facts: Fact[] = [];
    this.kernel = new Kernel(spec);
    this.trace = new Trace(spec.actors.map(({ id }) => id));
    this.steps = steps;
    this.facts = facts;
    this.view = this.kernel.view;
    this.kernel.observe({
      trace: this.trace,
      facts,
      reasons: true,
      onStep: (step) => void steps.push(step),
    });
  }

  /** Advances the run to the given time in ms. */
  to(ms: number): this {
    const { kernel } = this;
    for (let us = kernel.nextUs(); us !== null && us <= ms * 1000; us = kernel.nextUs()) {
      if (!kernel.step()) break;
    }
    return this;
  }

  /** The number of messages sent so far by type, excluding messages that a node sends to itself. */
  counts(): { readonly [type: string]: number } {
    const counts: { [type: string]: number } = {};
    for (const { effects } of this.steps) {
      for (const effect of effects) {
        if (effect.do !== 'send' || effect.sent < 0) continue;
        counts[effect.message.type] = (counts[effect.message.type] ?? 0) + 1;
      }
    }
    return counts;
  }

  /** The time in ms and the recipient of each message of this type delivered since `sinceMs`. */
  delivered(type: string, sinceMs = 0): readonly (readonly [number, NodeId])[] {
    return this.steps.flatMap(({ event, message, node }) =>
      event.kind === 'deliver' && message?.type === type && event.us >= sinceMs * 1000
        ? [[event.us / 1000, node ?? ''] as const]
        : [],
    );
  }

  /** The node's role changes, as pairs of time in ms and role. */
  roles(node: NodeId): readonly (readonly [number, string])[] {
    return this.facts.flatMap((fact) =>
      fact.fact === 'role' && fact.node === node ? [[fact.us / 1000, fact.role] as const] : [],
    );
  }

  /** Each node that took the leader role and the time in ms, such as `['n1', 25]`. */
  leaderRoleStarts(): readonly (readonly [NodeId, number])[] {
    return this.facts.flatMap((fact) =>
      fact.fact === 'role' && fact.role === 'leader' ? [[fact.node, fact.us / 1000] as const] : [],
    );
  }

  /**
   * Returns each leader that took effect, in order, as a tuple of node, fencing token and time in
   * ms.
   */
  establishedLeaders(): readonly (readonly [NodeId, number, number])[] {
    return this.facts.flatMap((fact) =>
      fact.fact === 'seated' ? [[fact.node, fact.attempt, fact.us / 1000] as const] : [],
    );
  }

  /** The times in ms at which a rule was applied, by `node` if given or otherwise by any node. */
  applied(rule: string, node?: NodeId): readonly number[] {
    return this.steps.flatMap((step) =>
      (node === undefined || step.node === node) &&
      step.effects.some((effect) => effect.do === 'rule' && effect.id === rule)
        ? [step.event.us / 1000]
        : [],
    );
  }
}

/** The largest number of nodes that had the leader role at the same time. */
export function countMaxConcurrentLeaders({ facts }: ServiceTestRun): number {
  const leaders = new Set<string>();
  let max = 0;
  for (const fact of facts) {
    if (fact.fact === 'crashed') leaders.delete(fact.node);
    if (fact.fact !== 'role') continue;
    if (fact.role === 'leader') leaders.add(fact.node);
    else leaders.delete(fact.node);
    max = Math.max(max, leaders.size);
  }
  return max;
}
