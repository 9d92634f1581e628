/**
 * Determines the actual master from global state: the replica whose lease is valid by its own
 * clock. There is at most one while clock drift stays in bounds. If there are several, the highest
 * ballot wins, because only that master can still write.
 */
import type { NodeId, WorldView } from '../../../engine/protocol';
import type { ChubbyReplicaState } from './types';

/** Returns the master with a valid lease and its ballot, or null if there is none. */
export function findActiveMaster(
  world: WorldView,
): { readonly leader: NodeId; readonly token: number } | null {
  let best: { readonly leader: NodeId; readonly token: number } | null = null;
  for (const id of world.candidates) {
    const node = world.node(id);
    if (!node.up) continue;
    const { role, leaseEnd, ballot } = node.state as ChubbyReplicaState;
    if (role !== 'master' || leaseEnd === null || node.clock.localUs >= leaseEnd) continue;
    if (best === null || ballot > best.token) best = { leader: id, token: ballot };
  }
  return best;
}
