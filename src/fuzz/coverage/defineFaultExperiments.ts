/** Declares the fault experiments of an algorithm or workload. */
import type { FaultExperiment } from './types';

export interface FaultExperimentDefinition extends Pick<
  FaultExperiment,
  'what' | 'fault' | 'scenario' | 'showsEffect'
> {
  /** Replaces the shared list of properties that must hold. */
  readonly mustHold?: readonly string[];
  /** Further properties to check, which the fault may break. */
  readonly mayViolate?: readonly string[];
}

/** `mustHold` lists the properties that hold with and without each fault. An experiment's ID is `<owner>/<key>`. */
export function defineFaultExperiments(
  owner: string,
  mustHold: readonly string[],
  table: { readonly [name: string]: FaultExperimentDefinition },
): readonly FaultExperiment[] {
  return Object.entries(table).map(([name, { mayViolate = [], ...experiment }]) => ({
    id: `${owner}/${name}`,
    algorithm: owner,
    mustHold,
    properties: [...(experiment.mustHold ?? mustHold), ...mayViolate],
    ...experiment,
  }));
}
