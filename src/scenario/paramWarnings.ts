/**
 * Warnings about parameter values that the real system would reject or that break its guarantees.
 * The scenario still runs, and the user sees the warnings on opening it.
 */
import { selectAlgorithmVariant } from '../engine/algorithmVariants';
import type { Algorithm } from '../engine/protocol';
import type { Scenario } from './types';
import { getParamsWithDefaults } from './buildRunSpec';

/** Returns one sentence per warning. The scenario must be valid for the algorithm. */
export function getParamWarnings(scenario: Scenario, baseAlgorithm: Algorithm): readonly string[] {
  const algorithm = selectAlgorithmVariant(baseAlgorithm, scenario.params);
  const keys =
    algorithm.getParamWarnings?.(
      algorithm.resolveParams(getParamsWithDefaults(scenario, algorithm)),
    ) ?? [];
  return keys.map((key) => algorithm.presentation.texts.en[key] ?? key);
}
