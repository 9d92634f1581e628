/**
 * Types for checks that span many seeds. A fault experiment states what a fault does to an
 * algorithm, and a coverage goal states what fuzzing must reach at least once.
 */
import type { Fact, Step } from '../../engine/protocol';
import type { CheckerRunInfo } from '../../properties/types';
import type { Scenario } from '../../scenario/types';
import type { PropertyCheckedRun } from '../propertyCheckedRun';

/**
 * A fault and its expected effect, which must appear in the faulty runs and never in the control
 * runs.
 */
export interface FaultExperiment {
  readonly id: string;
  readonly algorithm: string;
  /** A description of what happens in the faulty runs. */
  readonly what: string;
  /**
   * A description of the injected fault. It also describes the control run, if that is not simply
   * the same run without the fault.
   */
  readonly fault: string;
  /** The IDs of the only properties that are checked. */
  readonly properties: readonly string[];
  /** The subset of `properties` that must hold with and without the fault. */
  readonly mustHold: readonly string[];
  readonly scenario: (seed: string, isFaulty: boolean) => Scenario;
  /** True if the finished run shows the fault's expected effect. */
  readonly showsEffect: (run: PropertyCheckedRun) => boolean;
}

/**
 * A situation that must occur during fuzzing, so that a passing result is known to have exercised
 * it.
 */
export interface CoverageGoal {
  readonly id: string;
  readonly what: string;
  /** The minimum fraction of seeds that must reach this coverage goal. If 0, one seed is enough. */
  readonly share: number;
  /**
   * The runs in which to look for the goal: all random runs (`swarm`), random runs with only
   * timeouts and crashes (`crashes`), or a scripted scenario.
   */
  readonly where: 'swarm' | 'crashes' | ((seed: string) => Scenario);
}

/** Inspects every step of a run and reports the IDs of the coverage goals that it reaches. */
export type CoverageObserver = (
  run: CheckerRunInfo,
  markReached: (id: string) => void,
) => (step: Step, facts: readonly Fact[]) => void;

/** An algorithm's additions to the coverage goals that all algorithms share. */
export interface AlgorithmCoverageGoals {
  readonly goals?: readonly CoverageGoal[];
  /** The observers that detect when a run reaches one of the algorithm's own goals. */
  readonly observers?: readonly CoverageObserver[];
  /**
   * Maps the ID of a common coverage goal that random runs rarely reach to the runs in which to
   * look for it instead.
   */
  readonly scenarioOverrides?: { readonly [id: string]: CoverageGoal['where'] };
}

/**
 * The result of a coverage check. `weak`: the fault's effect appeared too rarely. `leaks`: the
 * effect also appeared without the fault, or an unrelated property was violated. `vacuous`: no run
 * reached the coverage goal.
 */
export type CoverageVerdict = 'ok' | 'weak' | 'leaks' | 'vacuous';

/** The result of one fault experiment or coverage goal. */
export interface CoverageReportRow {
  readonly id: string;
  readonly kind: 'REACH' | 'TEACH';
  readonly what: string;
  readonly fault: string;
  /** The number of seeds in which the expected effect appeared with the fault injected. */
  readonly with: number;
  readonly without: number | null;
  readonly seeds: number;
  readonly verdict: CoverageVerdict;
  /** Explains a failure, with the seeds involved. Empty if the verdict is `ok`. */
  readonly why: string;
}
