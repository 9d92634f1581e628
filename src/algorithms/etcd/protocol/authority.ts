/**
 * Determines the true leader and its fencing token: the owner and create revision of the first key
 * in the most up-to-date database. There is none if all servers are down.
 */
import type { NodeId, WorldView } from '../../../engine/protocol';
import { embeddingIn, leaderAmong } from '../../raft/embedded';
import { head } from './database';
import type { Database, StoreState } from './types';

/** Locates the Raft layer within the server nodes. */
export const RAFT = embeddingIn('replica');

/**
 * Returns the database of the live server that has applied the most entries, or null if all are
 * down.
 */
export function latest(world: WorldView): Database | null {
  let best: StoreState | null = null;
  for (const id of world.ids) {
    const { kind, up, state } = world.node(id);
    if (kind !== 'replica' || !up) continue;
    const found = state as StoreState;
    if (best === null || found.applied > best.applied) best = found;
  }
  return best?.database ?? null;
}

export function authority(
  world: WorldView,
): { readonly leader: NodeId; readonly token: number } | null {
  const database = latest(world);
  const first = database === null ? null : head(database);
  return first === null ? null : { leader: first.owner, token: first.rev };
}

export function storeLeader(world: WorldView): NodeId | null {
  return leaderAmong(world, RAFT);
}
