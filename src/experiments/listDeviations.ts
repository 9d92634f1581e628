/** Batches do not record where the real system would behave differently, so their first run is repeated to find out. */
import type { Algorithm } from '../engine/protocol';
import type { Scenario } from '../scenario/types';
import { runToEnd } from '../session/runToEnd';

export const canDeviate = ({ presentation }: Algorithm): boolean =>
  presentation.deviations?.some(({ isRoutine }) => !isRoutine) === true;

export function listDeviations(scenario: Scenario, algorithm: Algorithm): readonly string[] {
  if (!canDeviate(algorithm)) return [];
  return runToEnd(scenario, algorithm, () => [])
    .deviations.filter(({ isRoutine }) => !isRoutine)
    .map(({ text }) => `The real system may behave differently in these runs. ${text}`);
}
