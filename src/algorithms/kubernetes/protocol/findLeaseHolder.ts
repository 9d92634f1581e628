/**
 * Finds the lease holder according to the stored record, which the next writer must have read.
 * Being named in the record does not mean that a process is running or knows that it holds the
 * lease.
 */
import type { NodeId, WorldView } from '../../../engine/protocol';
import { getNodeIdFromHolderIdentity } from './candidateHandlers';
import { API_SERVER_ID } from './params';
import type { KubernetesCandidateState, ApiServerStore } from './types';

/**
 * Returns the holder's node and the transition count, or null if there is no holder or its process
 * no longer exists.
 */
export function findLeaseHolder(
  world: WorldView,
): { readonly leader: NodeId; readonly token: number } | null {
  const { record } = world.node(API_SERVER_ID).durable as ApiServerStore;
  if (record === null || record.holder === null) return null;
  const leader = getNodeIdFromHolderIdentity(record.holder);
  if (!world.candidates.includes(leader)) return null;
  const { up, state } = world.node(leader);
  if (!up || (state as KubernetesCandidateState).identity !== record.holder) return null;
  return { leader, token: record.leaderTransitions };
}
