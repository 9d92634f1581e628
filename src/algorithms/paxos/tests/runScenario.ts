/**
 * Test helpers that run a Paxos scenario to a given time and report the messages sent and each
 * node's known leader.
 */
import { Kernel } from '../../../engine/kernel';
import type { Fact, Json, NodeId, Step } from '../../../engine/protocol';
import { Trace } from '../../../engine/packedTrace';
import { buildRunSpec } from '../../../scenario/buildRunSpec';
import { validateScenario } from '../../../scenario/validation/validateScenario';
import type { Scenario } from '../../../scenario/types';
import { algorithm } from '../index';
import type { MultiState } from '../protocol/multi/types';
import type { SingleState } from '../protocol/single/types';
import { getAlgorithmPresets } from '../../../scenario/library/loadAlgorithmPresets';

export interface PaxosTestRun {
  readonly kernel: Kernel;
  readonly steps: readonly Step[];
  readonly facts: readonly Fact[];
  /** Advances the run to `ms`, including the events at that time. */
  to(ms: number): PaxosTestRun;
  /** Advances the run to `ms`, excluding the events at that time. */
  before(ms: number): PaxosTestRun;
  single(node: NodeId): SingleState;
  multi(node: NodeId): MultiState;
  /** Counts the messages sent so far by type, excluding those that a node sends to itself. */
  counts(): { readonly [type: string]: number };
  /** Returns the leader according to each live node. */
  beliefs(): readonly (NodeId | null)[];
  /** Returns the time in milliseconds at which each node first recognized this leader. */
  learnedAt(leader: NodeId): ReadonlyMap<NodeId, number>;
  /** Returns the number of ballots started so far. */
  ballots(): number;
}

/** Validates a scenario document as strictly as a share link and creates a run from it. */
export function runScenarioDocument(document: unknown): PaxosTestRun {
  const checked = validateScenario(document, algorithm, 'link');
  if (!checked.ok) throw new Error(JSON.stringify(checked.problems));
  return runScenario(checked.value);
}

export function runPreset(id: string): PaxosTestRun {
  return runScenarioDocument(getAlgorithmPresets(algorithm).find((one) => one.id === id)?.scenario);
}

export function runScenario(scenario: Scenario): PaxosTestRun {
  const spec = buildRunSpec(scenario, algorithm);
  const kernel = new Kernel(spec);
  const steps: Step[] = [];
  const facts: Fact[] = [];
  const trace = new Trace(spec.actors.map(({ id }) => id));
  kernel.observe({ trace, facts, onStep: (step) => void steps.push(step) });
  const { view } = kernel;
  const until = (us: number): void => {
    for (let next = kernel.nextUs(); next !== null && next <= us; next = kernel.nextUs()) {
      kernel.step();
    }
  };
  const run: PaxosTestRun = {
    kernel,
    steps,
    facts,
    to: (ms) => {
      until(ms * 1000);
      return run;
    },
    before: (ms) => {
      until(ms * 1000 - 1);
      return run;
    },
    single: (node) => view.node(node).state as SingleState,
    multi: (node) => view.node(node).state as MultiState,
    counts: () => {
      const counts: { [type: string]: number } = {};
      for (const { effects, node } of steps) {
        for (const effect of effects) {
          if (effect.do !== 'send' || effect.to === node) continue;
          counts[effect.message.type] = (counts[effect.message.type] ?? 0) + 1;
        }
      }
      return counts;
    },
    beliefs: () =>
      view.candidates.filter((id) => view.node(id).up).map((id) => view.node(id).belief.leader),
    learnedAt: (leader) => {
      const found = new Map<NodeId, number>();
      for (const fact of facts) {
        if (fact.fact !== 'belief' || fact.leader !== leader || found.has(fact.node)) continue;
        found.set(fact.node, fact.us / 1000);
      }
      return found;
    },
    ballots: () => facts.filter(({ fact }) => fact === 'attempt').length,
  };
  return run;
}

/** Creates a run with a constant 10 ms message delay, unless `rest` overrides the network. */
export function createPaxosTestRun(
  nodes: number,
  params: { readonly [name: string]: Json },
  rest: Partial<Scenario> = {},
): PaxosTestRun {
  return runScenarioDocument({
    v: 2,
    algorithm: 'paxos',
    nodes,
    seed: '7',
    network: { delayMs: 10 },
    ...rest,
    params,
  });
}
