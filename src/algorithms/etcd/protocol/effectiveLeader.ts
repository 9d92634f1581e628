/**
 * Determines the true leader and its fencing token: the owner and create revision of the first key
 * in the most up-to-date database. There is none if all servers are down.
 */
import type { NodeId, WorldView } from '../../../engine/protocol';
import { createRaftEmbedding, findEmbeddedRaftLeader } from '../../raft/embedded';
import { getElectionQueueHead } from './replicatedStateMachine';
import type { EtcdDatabase, EtcdServerState } from './types';

/** Tells the shared Raft code which nodes run Raft: the etcd servers. */
export const ETCD_RAFT_EMBEDDING = createRaftEmbedding('replica');

/**
 * Returns the database of the live server that has applied the most entries, or null if all are
 * down.
 */
export function findLatestEtcdDatabase(world: WorldView): EtcdDatabase | null {
  let best: EtcdServerState | null = null;
  for (const id of world.ids) {
    const { kind, up, state } = world.node(id);
    if (kind !== 'replica' || !up) continue;
    const found = state as EtcdServerState;
    if (best === null || found.applied > best.applied) best = found;
  }
  return best?.database ?? null;
}

export function findEtcdElectionLeader(
  world: WorldView,
): { readonly leader: NodeId; readonly token: number } | null {
  const database = findLatestEtcdDatabase(world);
  const first = database === null ? null : getElectionQueueHead(database);
  return first === null ? null : { leader: first.owner, token: first.rev };
}

export function findEtcdRaftLeader(world: WorldView): NodeId | null {
  return findEmbeddedRaftLeader(world, ETCD_RAFT_EMBEDDING);
}
