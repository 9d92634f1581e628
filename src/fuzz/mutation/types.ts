/**
 * Types for mutants: plausible bugs that are injected to prove that the property checkers detect
 * them.
 */
import type { Algorithm, Workload } from '../../engine/protocol';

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
   * The checks that are expected to detect the bug. At least one must fail. Each is a property ID,
   * `liveness` (the final progress check) or `crash` (the run throws).
   */
  readonly detectedBy: readonly string[];
  /**
   * Calls `play` with the bug injected into the algorithm or the engine. The bug is removed
   * afterward, even if `play` throws.
   */
  readonly runWithBug: <T>(algorithm: Algorithm, play: (algorithm: Algorithm) => T) => T;
}

/** A bug injected into a workload, and the checks that must detect it. */
export interface WorkloadMutant {
  readonly id: string;
  /** The ID (`kind`) of the workload that the bug is injected into. */
  readonly of: string;
  readonly breaks: string;
  readonly noticedBy: readonly string[];
  readonly broken: (workload: Workload) => Workload;
}
