/**
 * Test helpers that run a Raft scenario up to a given time and check every Raft property after each
 * event.
 */
import { Kernel } from '../../../engine/kernel';
import type { Algorithm, Fact, NodeId, Step } from '../../../engine/protocol';
import type { RunSpec } from '../../../engine/spec';
import { Trace } from '../../../engine/trace';
import { toArray } from '../../../lib/list';
import { properties } from '../properties';
import type { Breach, Checker, RunFacts } from '../../../properties/types';
import { assemble } from '../../../scenario/assemble';
import type { Scenario } from '../../../scenario/types';
import { algorithm as raft } from '../index';
import type { RaftState } from '../protocol/types';

/** A violation and the ID of the violated property. */
export interface Found extends Breach {
  readonly id: string;
}

/** Running checkers, each with the ID of its property. */
export type Checkers = readonly { readonly id: string; readonly checker: Checker }[];

/** A run that has advanced to some time and can be continued. */
export interface Played {
  readonly kernel: Kernel;
  readonly steps: readonly Step[];
  readonly facts: readonly Fact[];
  /** All violations found so far, in order. */
  readonly found: readonly Found[];
  /** Replaces the checkers for all later steps. */
  watch(checkers: Checkers): void;
  /** Advances the run to the given time in ms. */
  to(ms: number): Played;
  state(node: NodeId): RaftState;
  /** Returns the term of each entry in the node's log. */
  terms(node: NodeId): readonly number[];
  /** Returns the nodes that have the given role, in node list order. */
  in(role: string): readonly NodeId[];
}

export function runFacts(spec: RunSpec): RunFacts {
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
export function startCheckers(spec: RunSpec): Checkers {
  return properties.map((one) => ({ id: one.id, checker: one.start(runFacts(spec)) }));
}

/** Starts a run from its specification, with the checkers watching every step. */
export function play(spec: RunSpec, given: Checkers = startCheckers(spec)): Played {
  const kernel = new Kernel(spec);
  const steps: Step[] = [];
  const facts: Fact[] = [];
  const found: Found[] = [];
  let checkers = given;
  let factsSeen = 0;
  kernel.observe({
    trace: new Trace(spec.actors.map((actor) => actor.id)),
    facts,
    reasons: true,
    onStep: (step) => {
      steps.push(step);
      const news = facts.slice(factsSeen);
      factsSeen = facts.length;
      for (const { id, checker } of checkers) {
        const breach = checker.see(step, news);
        if (breach !== null) found.push({ id, ...breach });
      }
    },
  });
  const state = (node: NodeId): RaftState => kernel.view.node(node).state as RaftState;
  const played: Played = {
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
      return played;
    },
    state,
    terms: (node) => toArray(state(node).stable.log).map((entry) => entry.term),
    in: (role) => kernel.view.candidates.filter((id) => kernel.view.node(id).role === role),
  };
  return played;
}

/** Starts a run from a scenario document. Pass `algorithm` to run a mutant of Raft. */
export function playScenario(scenario: Scenario, algorithm: Algorithm = raft): Played {
  return play(assemble(scenario, algorithm));
}
