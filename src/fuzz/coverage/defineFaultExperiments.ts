/** Declares the fault experiments of an algorithm or workload. */
import type { Command } from '../../engine/protocol';
import type { Scenario } from '../../scenario/types';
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

/** Returns a function that adds one experiment's faults and parameters to the cluster that they all use. */
export const defineCluster =
  (base: Omit<Scenario, 'v'>) =>
  (
    seed: string,
    untilMs: number,
    commands: readonly Command[],
    params: Scenario['params'] = {},
  ): Scenario => ({
    v: 2,
    ...base,
    seed,
    commands,
    untilMs,
    params: { ...base.params, ...params },
  });
