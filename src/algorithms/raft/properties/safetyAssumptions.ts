/**
 * The assumptions behind Raft's safety: disks keep their data, and membership changes follow the
 * safety rules. No cluster-wide property holds if a server loses its vote or log, or if two
 * majorities do not overlap.
 */
import type { WorldView } from '../../../engine/protocol';
import { describeWipe } from '../../../properties/describeFaults';
import type { FaultStats } from '../../../properties/types';

/**
 * Returns the reason why the safety assumptions do not hold in this run, or an empty string if they
 * do.
 */
export function explainBrokenSafetyAssumption(faultStats: FaultStats, world: WorldView): string {
  const wipe = describeWipe(faultStats, world.candidates, 'so a server lost its persistent state');
  if (wipe !== '') return wipe;
  return faultStats.careless > 0
    ? 'an unsafe membership change was made, so two majorities may not overlap'
    : '';
}

export const SAFETY_ASSUMPTIONS = {
  assumes:
    'No disk is wiped, so currentTerm, votedFor and the log survive every crash. Membership changes follow the safety rules.',
  unless: explainBrokenSafetyAssumption,
};
