/**
 * Test helpers that run a ZooKeeper FLE scenario to a given time and expose its messages, roles and
 * beliefs.
 */
import { Kernel } from '../../../engine/kernel';
import type { Algorithm, Fact, NodeId, Step } from '../../../engine/protocol';
import { Trace } from '../../../engine/packedTrace';
import { buildRunSpec } from '../../../scenario/buildRunSpec';
import { validateScenario } from '../../../scenario/validation/validateScenario';
import { algorithm as whole } from '../index';
import type { State } from '../protocol/types';
import { getAlgorithmPresets } from '../../../scenario/library/loadAlgorithmPresets';

export interface TestRun {
  readonly kernel: Kernel;
  readonly steps: readonly Step[];
  readonly facts: readonly Fact[];
  to(ms: number): TestRun;
  state(node: NodeId): State;
  /** Counts the messages sent so far by type, excluding those a server sends to itself. */
  counts(): { readonly [type: string]: number };
  /** Returns the leader that each live node believes in. */
  beliefs(): readonly (NodeId | null)[];
  /** Returns a node's role changes, each with its time in milliseconds. */
  roles(node: NodeId): readonly (readonly [ms: number, role: string])[];
  /** Returns the IDs of the rules that a node applied, in order. */
  rules(node: NodeId): readonly string[];
}

/** Validates a scenario with the strict rules used for shared URLs, then starts a run from it. */
export function startRunFromDocument(document: unknown, algorithm: Algorithm = whole): TestRun {
  const checked = validateScenario(document, algorithm, 'link');
  if (!checked.ok) throw new Error(JSON.stringify(checked.problems));
  const spec = buildRunSpec(checked.value, algorithm);
  const kernel = new Kernel(spec);
  const steps: Step[] = [];
  const facts: Fact[] = [];
  const trace = new Trace(spec.actors.map(({ id }) => id));
  kernel.observe({ trace, facts, reasons: true, onStep: (step) => void steps.push(step) });
  const { view } = kernel;
  const run: TestRun = {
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
          counts[type] = (counts[type] ?? 0) + 1;
        }
      }
      return counts;
    },
    beliefs: () =>
      view.candidates.filter((id) => view.node(id).up).map((id) => view.node(id).belief.leader),
    roles: (node) =>
      facts.flatMap((fact) =>
        fact.fact === 'role' && fact.node === node ? [[fact.us / 1000, fact.role] as const] : [],
      ),
    rules: (node) =>
      steps
        .filter((step) => step.node === node)
        .flatMap(({ effects }) => effects.flatMap((one) => (one.do === 'rule' ? [one.id] : []))),
  };
  return run;
}

/** Starts a run that defaults to five servers and a constant 10 ms message delay. */
export function startRun(scenario: { readonly [key: string]: unknown }): TestRun {
  return startRunFromDocument({
    v: 2,
    algorithm: 'zookeeper-fle',
    nodes: 5,
    seed: '7',
    network: { delayMs: 10 },
    ...scenario,
  });
}

export function startPresetRun(id: string): TestRun {
  return startRunFromDocument(getAlgorithmPresets(whole).find((one) => one.id === id)?.scenario);
}
