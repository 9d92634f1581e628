/** Says who holds the lock, or what keeps it from changing hands. */
import type { LeaderlessExplanation, NodeId, WorldView } from '../../../engine/protocol';
import { canReach } from '../../shared/storePanel';
import type { ReplicaState } from '../protocol/types';
import { listLockClaims } from '../protocol/lockClaims';

export function describeLock(world: WorldView, master: NodeId): LeaderlessExplanation | null {
  const claims = listLockClaims(world, master) ?? [];
  const [active, other] = claims.filter(({ canAct }) => canAct);
  if (active !== undefined) {
    const { node, isGranted } = active;
    const isWorking = isGranted && other === undefined && canReach(world, node, master);
    return isWorking ? { key: 'lock.held', values: { node, master } } : null;
  }
  const { freeAt, leases, stage, stable } = world.node(master).state as ReplicaState;
  if (freeAt !== null) return { key: 'lock.delayed', until: { untilUs: freeAt, clock: master } };
  const { holder } = stable.database;
  if (holder === null && stage === 'open') return { key: 'lock.free', values: { master } };
  const lease = leases.find(({ session }) => session === holder);
  if (lease === undefined || world.node(lease.client).up) return null;
  const values = { node: lease.client, master };
  if (lease.kept !== null) return { key: 'lock.lastKeepAlive', values };
  return { key: 'lock.holderDown', values, until: { untilUs: lease.endUs, clock: master } };
}
