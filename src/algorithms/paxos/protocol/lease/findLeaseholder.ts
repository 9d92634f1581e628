/**
 * Determines which node really holds the lease by inspecting every node's lease timer. If two nodes
 * hold it, PaxosLease cannot fence either one, so the node with the higher ballot is shown.
 */
import type { NodeId, WorldView } from '../../../../engine/protocol';
import { ballotToAttemptNumber } from './ballotEncoding';
import type { LeaseState } from './types';

/**
 * True if the node holds the lease and its lease timer has not expired, even if the node is paused.
 */
export function holdsLease(world: WorldView, id: NodeId): boolean {
  const node = world.node(id);
  if (!node.up) return false;
  const held = (node.state as LeaseState | null)?.held ?? null;
  if (held === null) return false;
  return node.timers.some(
    ({ name, key, dueUs }) => name === 'lease' && key === held.timer && dueUs > world.us,
  );
}

/**
 * Returns the leaseholder. If there are several, returns the one that acquired the lease with the
 * highest ballot.
 */
export function findLeaseholder(
  world: WorldView,
): { readonly leader: NodeId; readonly token: number } | null {
  let best: { readonly leader: NodeId; readonly token: number } | null = null;
  for (const id of world.candidates) {
    if (!holdsLease(world, id)) continue;
    const { held } = world.node(id).state as LeaseState;
    const token = ballotToAttemptNumber(held?.first ?? 0);
    if (best === null || token > best.token) best = { leader: id, token };
  }
  return best;
}
