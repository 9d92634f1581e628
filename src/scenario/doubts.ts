/**
 * Warnings about parameter values that the real system would reject or that break its guarantees.
 * The scenario still runs, and the user sees the warnings on opening it.
 */
import { variantFor } from '../engine/variants';
import type { Algorithm } from '../engine/protocol';
import type { Scenario } from './types';
import { filledParams } from './assemble';

/** Returns one sentence per warning. The scenario must be valid for the algorithm. */
export function doubtsOf(scenario: Scenario, whole: Algorithm): readonly string[] {
  const algorithm = variantFor(whole, scenario.params);
  const keys = algorithm.doubts?.(algorithm.resolveParams(filledParams(scenario, algorithm))) ?? [];
  return keys.map((key) => algorithm.face.texts.en[key] ?? key);
}
