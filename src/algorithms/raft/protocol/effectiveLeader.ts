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
 * Returns the running server with the most up-to-date log. While there is no leader, that server
 * determines the cluster's membership.
 */
function findMostUpToDateServer(world: WorldView): NodeId | null {
  let best: NodeId | null = null;
  let bestTerm = -1;
  let bestLength = -1;
  for (const id of world.candidates) {
    if (!world.node(id).up) continue; // A crashed server is skipped: it reads its log only when it restarts.
    const { log } = getState(world, id).stable;
    const term = getLastTerm(log);
    if (term < bestTerm || (term === bestTerm && log.length <= bestLength)) continue;
    [best, bestTerm, bestLength] = [id, term, log.length];
  }
  return best;
}

/**
 * Returns the cluster's current membership, taken from the leader with the highest term. Without a
 * leader, it is taken from the server with the most up-to-date log.
 */
export function getCurrentConfiguration(world: WorldView): ActiveConfiguration | null {
  let leader: NodeId | null = null;
  let highestTerm = -1;
  for (const id of world.candidates) {
    const { role, stable } = getState(world, id);
    if (role !== 'leader' || stable.currentTerm <= highestTerm || !world.node(id).up) continue;
    [leader, highestTerm] = [id, stable.currentTerm];
  }
  const node = leader ?? findMostUpToDateServer(world);
  return node === null ? null : getState(world, node).members;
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
