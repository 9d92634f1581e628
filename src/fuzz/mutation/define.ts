/** Shorthands for the lists of mutants. */
import type { Mutant, WorkloadMutant } from './types';
import { mutateElectionLayer, mutateVariants } from './mutationHelpers';
import type { LayerMutation } from './mutationHelpers';

interface MutantOptions {
  /** Prepended to every ID. */
  readonly prefix?: string;
  /** The variants to change, unless a mutant names its own. Omitted: the algorithm's default part is changed. */
  readonly variants?: readonly string[];
}

/** Returns a function that defines a mutant of this algorithm by a change to the candidates' outermost part. */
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
    noticedBy,
    exhibit:
      variants === undefined ? mutateElectionLayer(change) : mutateVariants(variants, change),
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
