/** Merges parameter changes into a scenario's full set of parameters. */
import type { Algorithm, Json } from './protocol';

/** Parameters by name in scenario units, as passed to `Algorithm.resolveParams`. */
export type ScenarioParams = { readonly [name: string]: Json };

/**
 * Returns `given` with the changes applied. A range given as one number becomes a pair, which
 * handlers expect.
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
