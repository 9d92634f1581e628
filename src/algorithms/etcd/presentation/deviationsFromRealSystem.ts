/** Differences from real etcd that can change the outcome of a run. */
import type { DeviationFromSource, Step } from '../../../engine/protocol';
import type { RaftState } from '../../raft/protocol/types';
import { didStepApplyRule, didStepWipeLog } from '../../shared/stepPredicates';
import type { EtcdClientState } from '../protocol/types';

/** True if a lease expires on a Raft leader after the first term. */
function expiresAfterFailover(step: Step): boolean {
  if (step.node === null || !didStepApplyRule(step, 'LE1')) return false;
  return (step.world.part(step.node, 'raft') as RaftState).stable.currentTerm > 1;
}

/** True if a client switches away from a server that is down, paused or unreachable. */
function leavesSilentReplica({ event, node, before, after, world }: Step): boolean {
  if (event.timer?.part !== 'client' || node === null) return false;
  const { store } = before as EtcdClientState;
  if (store === null || store === (after as EtcdClientState).store) return false;
  const { up, paused } = world.node(store);
  return !up || paused || !world.linked(node, store) || !world.linked(store, node);
}

export const deviationsFromEtcd: readonly DeviationFromSource[] = [
  { key: 'about.differs.3', appliesTo: expiresAfterFailover },
  { key: 'about.differs.silence', appliesTo: leavesSilentReplica },
  { key: 'about.differs.wipe', appliesTo: didStepWipeLog },
];
