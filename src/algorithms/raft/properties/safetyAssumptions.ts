/**
 * The assumptions behind Raft's safety: disks keep their data, and membership changes follow the
 * safety rules. No cluster-wide property holds if a server loses its vote or log, or if two
 * majorities do not overlap.
 */
import type { FaultStats } from '../../../properties/types';

export const RAFT_SAFETY_ASSUMPTIONS_TEXT =
  'No disk is wiped, so currentTerm, votedFor and the log survive every crash. Membership changes follow the safety rules.';

/**
 * Returns the reason why the safety assumptions do not hold in this run, or an empty string if they
 * do.
 */
export function explainBrokenSafetyAssumption({ wiped, careless }: FaultStats): string {
  if (wiped > 0) return 'a disk was wiped, so a server lost its persistent state';
  return careless > 0
    ? 'an unsafe membership change was made, so two majorities may not overlap'
    : '';
}
