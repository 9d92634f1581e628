/**
 * Test helpers that run a Raft scenario up to a given time and check every Raft property after each
 * event.
 */
import { Kernel } from '../../../engine/kernel';
import type { Algorithm, Fact, NodeId, Step } from '../../../engine/protocol';
import type { RunSpec } from '../../../engine/types/runSpec';
import { Trace } from '../../../engine/packedTrace';
import { listToArray } from '../../../lib/collections/persistentList';
import type { Violation, Checker, CheckerRunInfo } from '../../../properties/types';
import { buildRunSpec } from '../../../scenario/buildRunSpec';
import type { Scenario } from '../../../scenario/types';
import { algorithm as raft } from '../index';
import { properties } from '../properties/index';
import type { RaftState } from '../protocol/types';

/** A violation and the ID of the violated property. */
export interface PropertyViolation extends Violation {
  readonly id: string;
}

/** Running checkers, each with the ID of its property. */
export type PropertyCheckers = readonly { readonly id: string; readonly checker: Checker }[];

/** A run that has advanced to some time and can be continued. */
export interface RaftTestRun {
  readonly kernel: Kernel;
  readonly steps: readonly Step[];
  readonly facts: readonly Fact[];
  /** All violations found so far, in order. */
  readonly found: readonly PropertyViolation[];
  /** Replaces the checkers for all later steps. */
  watch(checkers: PropertyCheckers): void;
  /** Advances the run to the given time in ms. */
  to(ms: number): RaftTestRun;
  state(node: NodeId): RaftState;
  /** Returns the term of each entry in the node's log. */
  terms(node: NodeId): readonly number[];
  /** Returns the nodes that have the given role, in the order of the scenario's node list. */
  in(role: string): readonly NodeId[];
}

export function createCheckerRunInfo(spec: RunSpec): CheckerRunInfo {
  return {
    algorithm: spec.algorithm.id,
    candidates: spec.actors.map((actor) => actor.id),
    params: spec.params,
    delayUs: { min: 0, max: 15_000 },
    writeUsMax: spec.disk.hiUs,
    rank: (id) => spec.actors.findIndex((actor) => actor.id === id) + 1,
  };
}

/** Starts one checker for each Raft property. */
export function startPropertyCheckers(spec: RunSpec): PropertyCheckers {
  return properties.map((one) => ({ id: one.id, checker: one.start(createCheckerRunInfo(spec)) }));
}

/** Starts a run from its specification, with the checkers watching every step. */
export function runWithPropertyCheckers(
  spec: RunSpec,
  initialCheckers: PropertyCheckers = startPropertyCheckers(spec),
): RaftTestRun {
  const kernel = new Kernel(spec);
  const steps: Step[] = [];
  const facts: Fact[] = [];
  const found: PropertyViolation[] = [];
  let checkers = initialCheckers;
  let factsSeen = 0;
  kernel.observe({
    trace: new Trace(spec.actors.map((actor) => actor.id)),
    facts,
    reasons: true,
    onStep: (step) => {
      steps.push(step);
      const newFacts = facts.slice(factsSeen);
      factsSeen = facts.length;
      for (const { id, checker } of checkers) {
        const breach = checker.see(step, newFacts);
        if (breach !== null) found.push({ id, ...breach });
      }
    },
  });
  const state = (node: NodeId): RaftState => kernel.view.node(node).state as RaftState;
  const testRun: RaftTestRun = {
    watch: (others) => {
      checkers = others;
    },
    kernel,
    steps,
    facts,
    found,
    to: (ms) => {
      for (let next = kernel.nextUs(); next !== null && next <= ms * 1000;) {
        kernel.step();
        next = kernel.nextUs();
      }
      return testRun;
    },
    state,
    terms: (node) => listToArray(state(node).stable.log).map((entry) => entry.term),
    in: (role) => kernel.view.candidates.filter((id) => kernel.view.node(id).role === role),
  };
  return testRun;
}

/** Starts a run from a scenario document. Pass `algorithm` to run a mutant of Raft. */
export function runRaftScenario(scenario: Scenario, algorithm: Algorithm = raft): RaftTestRun {
  return runWithPropertyCheckers(buildRunSpec(scenario, algorithm));
}
