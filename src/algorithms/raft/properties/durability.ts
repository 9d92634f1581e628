/**
 * What Raft's safety rests on beside its rules: a disk keeps what was written to it, and the members are changed with
 * care. A server that forgets its vote or its log has broken its word, and two majorities that share no server know
 * nothing of each other: no claim about the whole survives that.
 */
import type { Ledger } from '../../../properties/types';

export const DURABLE =
  'No disk is wiped, so currentTerm, votedFor and the log survive every crash. Membership changes follow the safety rules.';

/** Why a promise made to a disk, or by a majority, is worth nothing in this run; empty if it is. */
export function forgotten({ wiped, careless }: Ledger): string {
  if (wiped > 0) return 'a disk was wiped, so a server lost its persistent state';
  return careless > 0
    ? 'an unsafe membership change was made, so two majorities may not overlap'
    : '';
}
