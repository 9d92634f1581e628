/** Finds the clients that believe they are the primary. */
import type { LockClaim, NodeId, WorldView } from '../../../engine/protocol';
import type { ClientState, ReplicaState } from './types';

export function listLockClaims(
  world: WorldView,
  master: NodeId | null,
): readonly LockClaim[] | null {
  const clients = world.ids.map(world.node).filter(({ kind }) => kind === 'client');
  if (clients.length === 0) return null;
  const replica = master === null ? null : (world.node(master).state as ReplicaState);
  return clients.flatMap(({ id, up, state }) => {
    const { holds, status, session } = state as ClientState;
    if (!up || holds === null) return [];
    return {
      node: id,
      canAct: status === 'safe',
      isGranted: replica?.stable.database.holder === session,
    };
  });
}
