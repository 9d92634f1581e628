/**
 * Determines the true leader and its fencing token: the lock holder in the most up-to-date
 * database. There is none if all servers are down.
 */
import type { NodeId, WorldView } from '../../../engine/protocol';
import { createRaftEmbedding, findEmbeddedRaftLeader } from '../../raft/embedded';
import { getFencingToken } from './clientHandlers';
import type { ConsulParams, ConsulDatabase, ConsulServerState } from './types';

/** Tells the shared Raft code which nodes run Raft: the Consul servers. */
export const CONSUL_RAFT_EMBEDDING = createRaftEmbedding('replica');

/**
 * Returns the database of the live server that has applied the most entries, or null if all are
 * down.
 */
export function findLatestConsulDatabase(world: WorldView): ConsulDatabase | null {
  let best: ConsulServerState | null = null;
  for (const id of world.ids) {
    const { kind, up, state } = world.node(id);
    if (kind !== 'replica' || !up) continue;
    const found = state as ConsulServerState;
    if (best === null || found.applied > best.applied) best = found;
  }
  return best?.database ?? null;
}

export function findLockHolder(
  world: WorldView,
): { readonly leader: NodeId; readonly token: number } | null {
  const key = findLatestConsulDatabase(world)?.key ?? null;
  if (key === null || key.holder === null) return null;
  return { leader: key.holder, token: getFencingToken(key, world.params as ConsulParams) };
}

export function findConsulRaftLeader(world: WorldView): NodeId | null {
  return findEmbeddedRaftLeader(world, CONSUL_RAFT_EMBEDDING);
}
