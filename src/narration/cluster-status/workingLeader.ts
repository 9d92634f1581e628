/** Reads the cluster's status for captions, which must not contradict the leader bar. */
import type { NodeId } from '../../engine/protocol';
import { hasPrimary } from '../../measure/clusterStatus';
import { getStatusAfter } from '../../measure/statusHistory';
import type { RunView } from '../../session/types';
import { getRunHistory } from '../runHistoryIndex';

/**
 * Returns the only candidate that a caption may plainly call the leader after `events` events. If the
 * status describes a lock's holder, that is a master that can act and reaches a majority.
 */
export function findWorkingLeader(run: RunView, events = run.playhead.event): NodeId | null {
  const { working, stale } = getStatusAfter(run.statusChanges, events);
  if (!hasPrimary(run)) return working;
  const history = getRunHistory(run);
  const node = history.leaderships.after(events)[0]?.node;
  if (node === undefined || stale.includes(node)) return null;
  return 2 * history.countReachable(node, events) > run.world.candidates.length ? node : null;
}

/** Returns the live candidates that believe they are the leader at the playhead. */
export const listClaimants = ({ world }: RunView): readonly NodeId[] =>
  world.candidates.filter((id) => world.node(id).belief.leader === id);
