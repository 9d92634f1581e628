/**
 * What a mutant is: a mistake that somebody could have made, kept to prove that the
 * checkers would have seen it. Types only.
 */
import type { Algorithm } from '../../engine/protocol';
import type { Workload } from '../../workloads/types';

/** One mistake, and who must see it. */
export interface Mutant {
  readonly id: string;
  /** The algorithm it breaks, by id; `engine` mutants are tried on runs of any algorithm. */
  readonly of: string;
  /** The mistake in one plain sentence. */
  readonly breaks: string;
  /**
   * Ids of the properties of which at least one must notice it; `liveness`: the demand at the end of
   * a trial; `crash`: the mistake makes the run stop with an error.
   */
  readonly noticedBy: readonly string[];
  /**
   * Lets `play` run with the mistake in place: in the algorithm it is given, or in the engine for as
   * long as it runs. Whatever happens, nothing of the mistake is left behind.
   */
  readonly exhibit: <T>(algorithm: Algorithm, play: (algorithm: Algorithm) => T) => T;
}

/** A mistake in a workload, and who must notice it. */
export interface WorkloadMutant {
  readonly id: string;
  /** The kind of the workload. */
  readonly of: string;
  readonly breaks: string;
  readonly noticedBy: readonly string[];
  readonly broken: (workload: Workload) => Workload;
}
