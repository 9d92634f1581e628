/**
 * Determines the true leader and its fencing token: the lock holder in the most up-to-date
 * database. There is none if all servers are down.
 */
import type { NodeId, WorldView } from '../../../engine/protocol';
import { embeddingIn, leaderAmong } from '../../raft/embedded';
import { tokenOf } from './client';
import type { ConsulParams, Database, ServerState } from './types';

/** Locates the Raft layer within the server nodes. */
export const RAFT = embeddingIn('replica');

/**
 * Returns the database of the live server that has applied the most entries, or null if all are
 * down.
 */
export function latest(world: WorldView): Database | null {
  let best: ServerState | null = null;
  for (const id of world.ids) {
    const { kind, up, state } = world.node(id);
    if (kind !== 'replica' || !up) continue;
    const found = state as ServerState;
    if (best === null || found.applied > best.applied) best = found;
  }
  return best?.database ?? null;
}

export function authority(
  world: WorldView,
): { readonly leader: NodeId; readonly token: number } | null {
  const key = latest(world)?.key ?? null;
  if (key === null || key.holder === null) return null;
  return { leader: key.holder, token: tokenOf(key, world.params as ConsulParams) };
}

export function storeLeader(world: WorldView): NodeId | null {
  return leaderAmong(world, RAFT);
}
