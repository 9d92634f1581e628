/** Says how an election ended. Every view formats this result, and none works out its own. */
import type { NodeId } from '../engine/protocol';
import { findBelievedLeader, isUpAfter } from './beliefs';
import { getStatusAfter } from './statusHistory';
import type { RecordedRunView } from './types';

export type ElectionResult =
  | { readonly kind: 'leader'; readonly leader: NodeId }
  | { readonly kind: 'splitBrain'; readonly leaders: readonly NodeId[] }
  /** All live nodes follow a node that is down. */
  | { readonly kind: 'leaderDown'; readonly leader: NodeId }
  /** The claimants believe that they lead, but none is a working leader. */
  | { readonly kind: 'noLeader'; readonly claimants: readonly NodeId[] }
  /** The leader keeps changing, and has done so this often. */
  | { readonly kind: 'unstable'; readonly changes: number };

/** Returns the result of an election that ends after `events` events, if its leader is not still changing. */
export function readResult(run: RecordedRunView, events: number): ElectionResult {
  const { working, conflicting } = getStatusAfter(run.statusChanges, events);
  if (conflicting.length > 0) return { kind: 'splitBrain', leaders: conflicting };
  if (working !== null) return { kind: 'leader', leader: working };
  const live = run.world.candidates.filter((id) => isUpAfter(run, id, events));
  const beliefs = live.map((id) => findBelievedLeader(run, id, events));
  const [leader = null, ...others] = new Set(beliefs);
  return leader !== null && others.length === 0 && !live.includes(leader)
    ? { kind: 'leaderDown', leader }
    : { kind: 'noLeader', claimants: live.filter((id, at) => beliefs[at] === id) };
}
