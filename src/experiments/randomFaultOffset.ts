/**
 * Delays the faults by a random offset for each seed, up to one heartbeat or ping interval. This
 * keeps the statistics from depending on where in the heartbeat cycle a fault is scheduled.
 */
import type { Algorithm } from '../engine/protocol';
import type { Scenario } from '../scenario/types';
import { getParamsWithDefaults } from '../scenario/buildRunSpec';
import { selectAlgorithmVariant } from '../engine/algorithmVariants';

/** Returns the heartbeat or ping interval. */
export function getHeartbeatMs(scenario: Scenario, baseAlgorithm: Algorithm): number {
  const algorithm = selectAlgorithmVariant(baseAlgorithm, scenario.params);
  const params = algorithm.resolveParams(getParamsWithDefaults(scenario, algorithm));
  return algorithm.presentation.periods(params).routineUs / 1000;
}

/** Adds a random `shiftMs` from 0 to `periodMs`, unless the scenario already has a shift. */
export function withRandomFaultOffset(scenario: Scenario, periodMs: number): Scenario {
  return scenario.shiftMs === undefined ? { ...scenario, shiftMs: [0, periodMs] } : scenario;
}
