/**
 * Finds the leader that can still commit entries, and its term. Such a leader is backed by a
 * majority of the voters in its configuration.
 */
import type { NodeId, VoterGroups, WorldView } from '../../../engine/protocol';
import { createQuorumLeaderFinder } from '../../shared/quorum';
import { getLastTerm } from './log';
import type { ActiveConfiguration, RaftState } from './types';

const getState = (world: WorldView, node: NodeId): RaftState => world.node(node).state as RaftState;

/**
 * Returns the cluster's current membership, taken from the running server with the most up-to-date
 * log. A leader's log is the newest of its term, even before it has an entry of that term.
 */
export function getCurrentConfiguration(world: WorldView): ActiveConfiguration | null {
  let best: ActiveConfiguration | null = null;
  let bestTerm = -1;
  let bestLength = -1;
  for (const id of world.candidates) {
    if (!world.node(id).up) continue; // A crashed server is skipped: it reads its log only when it restarts.
    const { role, stable, members } = getState(world, id);
    const term = role === 'leader' ? stable.currentTerm : getLastTerm(stable.log);
    const length = role === 'leader' ? Infinity : stable.log.length;
    if (term < bestTerm || (term === bestTerm && length <= bestLength)) continue;
    [best, bestTerm, bestLength] = [members, term, length];
  }
  return best;
}

export function getVoterGroups(world: WorldView, node: NodeId | null): VoterGroups | null {
  const members = node === null ? getCurrentConfiguration(world) : getState(world, node).members;
  if (members === null) return null;
  const { voters: now, old } = members;
  if (old !== null) return [now, old];
  return now.length === world.candidates.length ? null : [now];
}

export const findLeaderWithQuorum = createQuorumLeaderFinder({
  leads: (state) => {
    const { role, stable } = state as RaftState;
    return role === 'leader' ? stable.currentTerm : null;
  },
  agreedTo: (state) => (state as RaftState).stable.currentTerm,
  voters: getVoterGroups,
});
