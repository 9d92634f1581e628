/** The node that the command target `lock:holder` names, and that wears the crown in a lock service. */
import type { Algorithm, NodeId, WorldView } from './protocol';

/**
 * Returns the live client to which the leader has granted its lock or, without a leader, one that
 * still relies on the lock. Returns undefined if the run has no lock.
 */
export function findLockHolder(algorithm: Algorithm, world: WorldView): NodeId | null | undefined {
  if (algorithm.listLockClaims === undefined) return undefined;
  const master = algorithm.authority(world)?.leader ?? null;
  const claims = algorithm.listLockClaims(world, master);
  if (claims === null) return undefined;
  return claims.find((one) => (master === null ? one.canAct : one.isGranted))?.node ?? null;
}
