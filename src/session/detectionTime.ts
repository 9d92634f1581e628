/** Estimates from the configured timeouts how long it takes to detect a leader's crash. */
import type { Algorithm, Micros, WorldView } from '../engine/protocol';
import { listParamSets } from '../properties/paramHistory';

/** Returns the longest detection time under any parameters that a node has used so far. */
export function getDetectionUs({
  algorithm,
  world,
}: {
  readonly algorithm: Algorithm;
  readonly world: WorldView;
}): Micros {
  return listParamSets(world).reduce(
    (longest: Micros, params) =>
      Math.max(longest, algorithm.presentation.periods(params).detectionUs),
    0,
  );
}
