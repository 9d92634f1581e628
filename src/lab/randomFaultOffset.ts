/**
 * Delays the faults by a random offset for each seed, up to one heartbeat or ping interval. This
 * keeps the statistics from depending on where in the heartbeat cycle a fault is scheduled.
 */
import type { Algorithm } from '../engine/protocol';
import type { Scenario } from '../scenario/types';
import { getParamsWithDefaults } from '../scenario/buildRunSpec';
import { selectAlgorithmVariant } from '../engine/algorithmVariants';

/**
 * Returns the heartbeat or ping interval, and the longest time that a leader crash can go
 * undetected.
 */
export function getHeartbeatAndDetectionMs(
  scenario: Scenario,
  baseAlgorithm: Algorithm,
): { readonly routineMs: number; readonly detectionMs: number } {
  const algorithm = selectAlgorithmVariant(baseAlgorithm, scenario.params);
  const params = algorithm.resolveParams(getParamsWithDefaults(scenario, algorithm));
  const { routineUs, detectionUs } = algorithm.presentation.periods(params);
  return { routineMs: routineUs / 1000, detectionMs: detectionUs / 1000 };
}

/** Adds a random `shiftMs` from 0 to `periodMs`, unless the scenario already has a shift. */
export function withRandomFaultOffset(scenario: Scenario, periodMs: number): Scenario {
  return scenario.shiftMs === undefined ? { ...scenario, shiftMs: [0, periodMs] } : scenario;
}
