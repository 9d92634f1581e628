/**
 * Quorum helpers shared by all voting algorithms: majority arithmetic, and finding the leader that
 * actually has a quorum. Nothing here depends on a protocol's messages.
 */
import type { NodeId, LayerState, VoterGroups, WorldView } from '../../engine/protocol';

/** The smallest quorum size at which any two quorums overlap. `voters` must be at least 1. */
export function getMajoritySize(voters: number): number {
  return Math.floor(voters / 2) + 1;
}

/**
 * Given one value per voter, returns the largest N such that a majority of the values are >= N.
 * Returns 0 if there are no voters.
 */
export function getHighestReachedByMajority(reached: readonly number[]): number {
  if (reached.length === 0) return 0;
  const descending = reached.slice().sort((a, b) => b - a);
  return descending[getMajoritySize(reached.length) - 1] ?? 0;
}

/**
 * Reads term numbers (or epochs or ballots) from a node's state, to determine whether a leader
 * still has a quorum.
 */
export interface ElectionTermAccessors {
  /** The term, epoch or ballot in which the node is the leader, or null if it is not the leader. */
  leads(state: LayerState): number | null;
  /** The highest term that the node has accepted. It rejects requests from earlier terms. */
  agreedTo(state: LayerState): number;
  /**
   * Returns the voters whose majority `node` needs. By default, all nodes that can be elected are
   * voters. See `Algorithm.voters`.
   */
  voters?(world: WorldView, node: NodeId): VoterGroups | null;
}

/**
 * Creates a function that finds the leader that can still commit operations. Such a leader needs a
 * majority, itself included, of nodes that are up, can exchange messages with it, and have not
 * accepted a later term.
 */
export function createQuorumLeaderFinder({
  leads,
  agreedTo,
  voters,
}: ElectionTermAccessors): (
  world: WorldView,
) => { readonly leader: NodeId; readonly token: number } | null {
  return (world) => {
    const { candidates } = world;
    let best: { readonly leader: NodeId; readonly token: number } | null = null;
    for (const leader of candidates) {
      const node = world.node(leader);
      const token = node.up ? leads(node.state) : null;
      if (token === null || (best !== null && token <= best.token)) continue;
      const supporters = candidates.filter((id) => {
        const { up, state } = world.node(id);
        const reached = id === leader || (world.linked(leader, id) && world.linked(id, leader));
        return up && reached && agreedTo(state) <= token;
      });
      const groups = voters?.(world, leader) ?? [candidates];
      const hasQuorum = groups.every(
        (group) =>
          supporters.filter((id) => group.includes(id)).length >= getMajoritySize(group.length),
      );
      if (hasQuorum) best = { leader, token };
    }
    return best;
  };
}
