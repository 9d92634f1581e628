/**
 * Test helpers that run a ring scenario up to a given time and report the messages sent and each
 * node's leader.
 */
import { Kernel } from '../../../engine/kernel';
import type { Command, Fact, Json, NodeId, Step } from '../../../engine/protocol';
import { Trace } from '../../../engine/packedTrace';
import { buildRunSpec } from '../../../scenario/buildRunSpec';
import { validateScenario } from '../../../scenario/validation/validateScenario';
import type { Scenario } from '../../../scenario/types';
import { algorithm } from '../index';
import type { State } from '../protocol/types';

/** Options for a test ring. `ids` are listed in ring order. */
export interface RingRunOptions {
  readonly variant?: string;
  readonly ids: readonly number[];
  readonly params?: { readonly [name: string]: Json };
  readonly delayMs?: number | readonly [number, number];
  readonly seed?: string;
  readonly leader?: NodeId;
  readonly commands?: readonly Command[];
}

export interface RingTestRun {
  readonly kernel: Kernel;
  readonly steps: readonly Step[];
  readonly facts: readonly Fact[];
  to(ms: number): RingTestRun;
  state(node: NodeId): State;
  /** The number of messages sent so far by type, excluding PING, PONG and ACK. */
  counts(): { readonly [type: string]: number };
  /** The leader according to each live node. */
  beliefs(): readonly (NodeId | null)[];
  /** The time in ms at which each node first recognized this leader. */
  learnedAt(leader: NodeId): ReadonlyMap<NodeId, number>;
}

const UNCOUNTED_TYPES = ['PING', 'PONG', 'ACK'];

/**
 * Creates a run from a scenario document, after applying the strict validation used for share
 * links.
 */
export function validateAndStartScenario(document: unknown): RingTestRun {
  const checked = validateScenario(document, algorithm, 'link');
  if (!checked.ok) throw new Error(JSON.stringify(checked.problems));
  return startScenarioRun(checked.value);
}

export function startScenarioRun(scenario: Scenario): RingTestRun {
  const spec = buildRunSpec(scenario, algorithm);
  const kernel = new Kernel(spec);
  const steps: Step[] = [];
  const facts: Fact[] = [];
  const trace = new Trace(spec.actors.map(({ id }) => id));
  kernel.observe({ trace, facts, onStep: (step) => void steps.push(step) });
  const { view } = kernel;
  const run: RingTestRun = {
    kernel,
    steps,
    facts,
    to: (ms) => {
      for (let next = kernel.nextUs(); next !== null && next <= ms * 1000; next = kernel.nextUs()) {
        kernel.step();
      }
      return run;
    },
    state: (node) => view.node(node).state as State,
    counts: () => {
      const counts: { [type: string]: number } = {};
      for (const { effects, node } of steps) {
        for (const effect of effects) {
          if (effect.do !== 'send' || effect.to === node) continue;
          const { type } = effect.message;
          if (!UNCOUNTED_TYPES.includes(type)) counts[type] = (counts[type] ?? 0) + 1;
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
  };
  return run;
}

/** Creates a run on a ring with the given IDs. */
export function startRingTestRun(options: RingRunOptions): RingTestRun {
  const { ids, variant = 'chang-roberts', params, delayMs = 10, seed = '7' } = options;
  return validateAndStartScenario({
    v: 2,
    algorithm: 'ring',
    nodes: ids.map((priority, index) => ({ id: `n${index + 1}`, priority })),
    seed,
    // Use FIFO links, because a message that arrives after the announcement would start another
    // election.
    network: { delayMs, fifo: true },
    // The long ping interval prevents pings, so that only the elections that the scenario starts
    // are counted.
    params: { variant, pingEveryMs: 1_000_000, ...params },
    ...(options.leader !== undefined && { initial: { leader: options.leader } }),
    ...(options.commands !== undefined && { commands: options.commands }),
  });
}

/** Returns the IDs 1 to n. */
export function getAscendingIds(n: number): readonly number[] {
  return Array.from({ length: n }, (_, i) => i + 1);
}
