/**
 * Types for mutants: plausible bugs that are injected to prove that the property checkers detect
 * them.
 */
import type { Algorithm } from '../../engine/protocol';
import type { Workload } from '../../workloads/types';

/** An injected bug and the checks that must detect it. */
export interface Mutant {
  readonly id: string;
  /**
   * The ID of the mutated algorithm, or `engine` for an engine mutant, which can run with any
   * algorithm.
   */
  readonly of: string;
  /** A one-sentence description of the bug. */
  readonly breaks: string;
  /**
   * The IDs of the properties of which at least one must detect the bug. `liveness` is the progress
   * check at the end of a trial, and `crash` is an error thrown by the run.
   */
  readonly detectedBy: readonly string[];
  /**
   * Calls `play` with the bug injected, either into the algorithm it receives or into the engine.
   * The bug is removed afterward, even if `play` throws.
   */
  readonly runWithBug: <T>(algorithm: Algorithm, play: (algorithm: Algorithm) => T) => T;
}

/** A bug injected into a workload, and the checks that must detect it. */
export interface WorkloadMutant {
  readonly id: string;
  /** The workload's `kind`. */
  readonly of: string;
  readonly breaks: string;
  readonly noticedBy: readonly string[];
  readonly broken: (workload: Workload) => Workload;
}
