/**
 * Picks the effective leader for algorithms without terms or votes. There, no node can reject a
 * replaced leader, so every node that believes it leads could act. The one shown is the established
 * leader that can reach the most followers.
 */
import type { NodeId, WorldView } from '../engine/protocol';
import { listReachableNodes } from '../lib/graphs/graphSearch';

/**
 * Returns the established leader with the most reachable followers, preferring the higher rank on a
 * tie; null if there is no established leader.
 */
export function findLeaderWithMostFollowers(
  world: WorldView,
): { readonly leader: NodeId; readonly token: number } | null {
  let best: { readonly leader: NodeId; readonly token: number } | null = null;
  let maxFollowers = 0;
  for (const leadership of world.leaderships) {
    const count = countReachableFollowers(world, leadership.node);
    const token = world.node(leadership.node).priority;
    if (count < maxFollowers || (best !== null && count === maxFollowers && token < best.token))
      continue;
    best = { leader: leadership.node, token };
    maxFollowers = count;
  }
  return best;
}

/**
 * Counts the live nodes that follow this leader and are connected to it in both directions,
 * including the leader.
 */
function countReachableFollowers(world: WorldView, leader: NodeId): number {
  if (world.topology) {
    const reachable = listReachableNodes(world, leader);
    return reachable.filter((id) => world.node(id).belief.leader === leader).length;
  }
  let count = 0;
  for (const id of world.candidates) {
    const { up, belief } = world.node(id);
    const inReach = id === leader || (world.linked(leader, id) && world.linked(id, leader));
    if (up && inReach && belief.leader === leader) count += 1;
  }
  return count;
}
