/** Factory functions for defining mutants (deliberately injected bugs) concisely. */
import type { Mutant, WorkloadMutant } from './types';
import { mutateElectionLayer, mutateAlgorithmVariants } from './mutationHelpers';
import type { LayerMutation } from './mutationHelpers';

interface MutantOptions {
  /** A prefix for the ID of every mutant that the factory creates. */
  readonly prefix?: string;
  /**
   * The algorithm variants to mutate, unless a mutant names its own. If omitted, the default
   * protocol layer is mutated.
   */
  readonly variants?: readonly string[];
}

/**
 * Returns a function that defines a mutant (a deliberately buggy version) of this algorithm. The
 * mutant changes the top protocol layer of the candidate nodes.
 */
export function createMutantFactory(of: string, options: MutantOptions = {}) {
  return (
    id: string,
    breaks: string,
    noticedBy: readonly string[],
    change: LayerMutation,
    variants = options.variants,
  ): Mutant => ({
    id: `${options.prefix ?? ''}${id}`,
    of,
    breaks,
    detectedBy: noticedBy,
    runWithBug:
      variants === undefined
        ? mutateElectionLayer(change)
        : mutateAlgorithmVariants(variants, change),
  });
}

/** Returns a function that defines a mutant of this workload. */
export function createWorkloadMutantFactory(of: string) {
  return (
    id: string,
    breaks: string,
    noticedBy: readonly string[],
    broken: WorkloadMutant['broken'],
  ): WorkloadMutant => ({ id, of, breaks, noticedBy, broken });
}
