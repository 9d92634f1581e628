/**
 * Shifts the faults by a random offset for each seed, up to one heartbeat or ping interval. The
 * statistics then describe the algorithm rather than the phase at which the fault happens to be
 * scheduled.
 */
import type { Algorithm } from '../engine/protocol';
import type { Scenario } from '../scenario/types';
import { filledParams } from '../scenario/assemble';
import { variantFor } from '../engine/variants';

/**
 * Returns the heartbeat or ping interval, and the longest time that a leader crash can go
 * undetected.
 */
export function periodsMs(
  scenario: Scenario,
  whole: Algorithm,
): { readonly routineMs: number; readonly detectionMs: number } {
  const algorithm = variantFor(whole, scenario.params);
  const params = algorithm.resolveParams(filledParams(scenario, algorithm));
  const { routineUs, detectionUs } = algorithm.face.periods(params);
  return { routineMs: routineUs / 1000, detectionMs: detectionUs / 1000 };
}

/** Adds a random `shiftMs` from 0 to `periodMs`, unless the scenario already has a shift. */
export function varied(scenario: Scenario, periodMs: number): Scenario {
  return scenario.shiftMs === undefined ? { ...scenario, shiftMs: [0, periodMs] } : scenario;
}
