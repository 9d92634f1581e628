/**
 * Determines the actual leader from global state: the owner of the lowest znode on the most
 * up-to-date server. Its fencing token is the zxid that created the znode.
 */
import type { NodeId, NodeView, WorldView } from '../../../engine/protocol';
import { getLatestDataTree } from './dataTree';
import { isLeading } from './sessionTracker';
import type { DataTree, ServerState } from './types';

/** Returns the standalone server or the members of the ensemble, in node order. */
export function listServerNodes(world: WorldView): readonly NodeView[] {
  return world.ids.map(world.node).filter(({ kind }) => kind === 'server' || kind === 'replica');
}

/**
 * Returns the tree of the server that has applied the most transactions, or null if there is no
 * server.
 */
export function findNewestDataTree(world: WorldView): DataTree | null {
  let newest: DataTree | null = null;
  for (const { state } of listServerNodes(world)) {
    const tree = getLatestDataTree(state as ServerState);
    if (newest === null || tree.zxid > newest.zxid) newest = tree;
  }
  return newest;
}

/**
 * Returns the owner of the znode with the lowest sequence number, and the ID of the transaction
 * that created that znode. Null if there are no znodes.
 */
export function findLowestZnodeOwner(
  world: WorldView,
): { readonly leader: NodeId; readonly token: number } | null {
  const first = findNewestDataTree(world)?.nodes[0];
  return first === undefined ? null : { leader: first.owner, token: first.czxid };
}

/**
 * Returns the live ensemble leader with the highest epoch, or the standalone server. Null if there
 * is none.
 */
export function findEnsembleLeader(world: WorldView): NodeId | null {
  let best: { readonly id: NodeId; readonly epoch: number } | null = null;
  for (const { id, up, state } of listServerNodes(world)) {
    const s = state as ServerState;
    if (up && isLeading(s) && (best === null || s.epoch > best.epoch))
      best = { id, epoch: s.epoch };
  }
  return best?.id ?? null;
}
