/** Properties F1 to F4: epochs and their leaders, checked over the whole run history. */
import type { NodeId } from '../../../engine/protocol';
import { formatNode } from '../../../lib/nodeNames';
import { defineProperty } from '../../../properties/defineProperty';
import { createRewindableMap } from '../../../properties/rewindableState';
import { getMajoritySize } from '../../../properties/stepAccessors';
import {
  ASSUMES_DURABLE_DISKS,
  getActivation,
  getDurableState,
  getTransition,
} from './stateAccessors';

export const oneLeaderPerEpoch = defineProperty({
  id: 'F1',
  claim: 'Each epoch has at most one leader.',
  ...ASSUMES_DURABLE_DISKS,
  source: 'ZooKeeper Internals, Leader Activation',
  memory: () => ({ leaders: createRewindableMap<number, NodeId>() }),
  holds(step, { leaders }) {
    const transition = getActivation(step);
    if (transition === null) return true;
    const { node, after } = transition;
    const first = leaders.get(after.epoch);
    if (first === undefined) leaders.set(after.epoch, node);
    if (first === undefined || first === node) return true;
    const why = `${formatNode(node)} became the leader in epoch ${after.epoch}, in which ${formatNode(first)} was already the leader`;
    return { why, nodes: [first, node] };
  },
});

export const epochsNeverDecrease = defineProperty({
  id: 'F2',
  isInternal: true,
  claim: 'A server’s epoch never decreases.',
  ...ASSUMES_DURABLE_DISKS,
  source: 'QuorumPeer.java, acceptedEpoch and currentEpoch',
  memory: () => ({
    kept: createRewindableMap<NodeId, { readonly accepted: number; readonly current: number }>(),
  }),
  holds(step, { kept }) {
    const { node, after, world } = step;
    if (node === null || after === null) return true;
    const { acceptedEpoch: accepted, currentEpoch: current } = getDurableState(world, node);
    const before = kept.get(node);
    if (before?.accepted === accepted && before.current === current) return true;
    kept.set(node, { accepted, current });
    if (before !== undefined && (accepted < before.accepted || current < before.current))
      return `${formatNode(node)} has gone back to epoch ${Math.min(accepted, current)}`;
    if (current <= accepted) return true;
    return `${formatNode(node)} is in epoch ${current}, but has only accepted epoch ${accepted}`;
  },
});

export const oneAckPerEpoch = defineProperty({
  id: 'F3',
  isInternal: true,
  claim: 'A server accepts each epoch from at most one leader.',
  ...ASSUMES_DURABLE_DISKS,
  source: 'ZooKeeper Internals, Leader Activation: a follower acknowledges one server per epoch',
  memory: () => ({ acked: createRewindableMap<string, NodeId>() }),
  holds(step, { acked }) {
    const transition = getTransition(step);
    if (transition === null) return true;
    const { node, after } = transition;
    for (const effect of step.effects) {
      if (effect.do !== 'send' || effect.message.type !== 'ACKEPOCH') continue;
      if (effect.message['currentEpoch'] === null) continue;
      const epoch = after.stable.acceptedEpoch;
      const key = `${node} ${epoch}`;
      const first = acked.get(key);
      acked.set(key, effect.to);
      if (first === effect.to)
        return `${formatNode(node)} acknowledged epoch ${epoch} to ${formatNode(first)} a second time`;
      if (first !== undefined)
        return `${formatNode(node)} acknowledged epoch ${epoch} to ${formatNode(effect.to)} after already acknowledging it to ${formatNode(first)}`;
      if (getDurableState(step.world, node).acceptedEpoch < epoch)
        return `${formatNode(node)} acknowledged epoch ${epoch} before writing it to disk`;
    }
    return true;
  },
});

export const activatedByQuorum = defineProperty({
  id: 'F4',
  isInternal: true,
  claim: 'A leader serves only after a quorum has accepted its epoch.',
  ...ASSUMES_DURABLE_DISKS,
  source: 'ZooKeeper Internals, Leader Activation: a quorum has acknowledged NEWLEADER',
  memory: ({ candidates }) => ({ candidates }),
  holds(step, { candidates }) {
    const transition = getActivation(step);
    // An initial leader set by the scenario is assumed to have a quorum.
    if (transition === null || step.event.kind === 'start') return true;
    const { node, after } = transition;
    const have = candidates.filter(
      (id) => getDurableState(step.world, id).currentEpoch >= after.epoch,
    ).length;
    if (have >= getMajoritySize(candidates)) return true;
    return `${formatNode(node)} started serving in epoch ${after.epoch}, which is on disk on only ${have} of ${candidates.length} servers`;
  },
});
