/**
 * Determines the true leader and its fencing token: the owner and create revision of the first key
 * in the most up-to-date database. There is none if all servers are down.
 */
import type { NodeId, WorldView } from '../../../engine/protocol';
import { createRaftEmbedding, findEmbeddedLeader } from '../../raft/embedded';
import { getQueueHead } from './database';
import type { Database, StoreState } from './types';

/** Locates the Raft layer within the server nodes. */
export const RAFT_EMBEDDING = createRaftEmbedding('replica');

/**
 * Returns the database of the live server that has applied the most entries, or null if all are
 * down.
 */
export function findLatestDatabase(world: WorldView): Database | null {
  let best: StoreState | null = null;
  for (const id of world.ids) {
    const { kind, up, state } = world.node(id);
    if (kind !== 'replica' || !up) continue;
    const found = state as StoreState;
    if (best === null || found.applied > best.applied) best = found;
  }
  return best?.database ?? null;
}

export function findElectionLeader(
  world: WorldView,
): { readonly leader: NodeId; readonly token: number } | null {
  const database = findLatestDatabase(world);
  const first = database === null ? null : getQueueHead(database);
  return first === null ? null : { leader: first.owner, token: first.rev };
}

export function findRaftLeader(world: WorldView): NodeId | null {
  return findEmbeddedLeader(world, RAFT_EMBEDDING);
}
