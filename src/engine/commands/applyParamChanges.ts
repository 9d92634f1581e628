/** Merges parameter changes into a scenario's full set of parameters. */
import type { Algorithm, Json } from '../protocol';

/** Parameter values by name, as written in a scenario (times in milliseconds). */
export type ScenarioParams = { readonly [name: string]: Json };

/**
 * Returns the parameters with the changes applied. A range written as one number is expanded to
 * [lo, hi], as handlers expect.
 */
export function applyParamChanges(
  algorithm: Algorithm,
  given: ScenarioParams,
  change: ScenarioParams,
): ScenarioParams {
  const changed: { [name: string]: Json } = { ...given };
  for (const { name, shape } of algorithm.params) {
    const value = change[name];
    if (value === undefined) continue;
    changed[name] = shape === 'range' && typeof value === 'number' ? [value, value] : value;
  }
  return changed;
}
