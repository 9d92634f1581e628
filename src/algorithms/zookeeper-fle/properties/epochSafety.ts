/** Properties F1 to F4: epochs and their leaders, checked over the whole run history. */
import type { NodeId } from '../../../engine/protocol';
import { formatClause } from '../../../lib/nodeNames';
import {
  createViolation,
  createRewindableMap,
  createStatefulChecker,
  createStatelessChecker,
} from '../../../properties/rewindableState';
import type { Property } from '../../../properties/types';
import {
  DURABLE_DISK_ASSUMPTION_TEXT,
  getLeaderActivationTransition,
  describeDiskWipe,
  getFleDurableState,
  getFleServerTransition,
} from './stateAccessors';
import { getMajoritySize } from '../../../properties/stepAccessors';

export const oneLeaderPerEpochProperty: Property = {
  id: 'F1',
  kind: 'MUST',
  claim: 'Each epoch has at most one leader.',
  assumes: DURABLE_DISK_ASSUMPTION_TEXT,
  unless: describeDiskWipe,
  source: 'ZooKeeper Internals, Leader Activation',
  start: () => {
    const leaders = createRewindableMap<number, NodeId>();
    return createStatefulChecker([leaders], {
      see: (step) => {
        const transition = getLeaderActivationTransition(step);
        if (transition === null) return null;
        const { node, after } = transition;
        const first = leaders.get(after.epoch);
        if (first === undefined) leaders.set(after.epoch, node);
        if (first === undefined || first === node) return null;
        const why = formatClause`${node} became the leader in epoch ${after.epoch}, in which ${first} was already the leader`;
        return createViolation(step, why, [first, node]);
      },
    });
  },
};

export const epochsNeverDecreaseProperty: Property = {
  id: 'F2',
  kind: 'MUST',
  isInternal: true,
  claim: 'A server’s epoch never decreases.',
  assumes: DURABLE_DISK_ASSUMPTION_TEXT,
  unless: describeDiskWipe,
  source: 'QuorumPeer.java, acceptedEpoch and currentEpoch',
  start: () => {
    const kept = createRewindableMap<
      NodeId,
      { readonly accepted: number; readonly current: number }
    >();
    return createStatefulChecker([kept], {
      see: (step) => {
        if (step.node === null || step.after === null) return null;
        const { acceptedEpoch: accepted, currentEpoch: current } = getFleDurableState(
          step.world,
          step.node,
        );
        const before = kept.get(step.node);
        if (before?.accepted === accepted && before.current === current) return null;
        kept.set(step.node, { accepted, current });
        const hasDecreased =
          before !== undefined && (accepted < before.accepted || current < before.current);
        if (!hasDecreased && current <= accepted) return null;
        const why = hasDecreased
          ? formatClause`${step.node} has gone back to epoch ${Math.min(accepted, current)}`
          : formatClause`${step.node} is in epoch ${current}, but has only accepted epoch ${accepted}`;
        return createViolation(step, why, [step.node]);
      },
    });
  },
};

export const oneAckPerEpochProperty: Property = {
  id: 'F3',
  kind: 'MUST',
  isInternal: true,
  claim: 'A server accepts each epoch from at most one leader.',
  assumes: DURABLE_DISK_ASSUMPTION_TEXT,
  unless: describeDiskWipe,
  source: 'ZooKeeper Internals, Leader Activation: a follower acknowledges one server per epoch',
  start: () => {
    const acked = createRewindableMap<string, NodeId>();
    return createStatefulChecker([acked], {
      see: (step) => {
        const transition = getFleServerTransition(step);
        if (transition === null) return null;
        const { node, after } = transition;
        for (const effect of step.effects) {
          if (effect.do !== 'send' || effect.message.type !== 'ACKEPOCH') continue;
          if (effect.message['currentEpoch'] === null) continue;
          const epoch = after.stable.acceptedEpoch;
          const key = `${node} ${epoch}`;
          const first = acked.get(key);
          acked.set(key, effect.to);
          if (first !== undefined) {
            const why =
              first === effect.to
                ? formatClause`${node} acknowledged epoch ${epoch} to ${first} a second time`
                : formatClause`${node} acknowledged epoch ${epoch} to ${effect.to} after already acknowledging it to ${first}`;
            return createViolation(step, why, [node]);
          }
          if (getFleDurableState(step.world, node).acceptedEpoch < epoch) {
            const why = formatClause`${node} acknowledged epoch ${epoch} before writing it to disk`;
            return createViolation(step, why, [node]);
          }
        }
        return null;
      },
    });
  },
};

export const leaderActivatedByQuorumProperty: Property = {
  id: 'F4',
  kind: 'MUST',
  isInternal: true,
  claim: 'A leader serves only after a quorum has accepted its epoch.',
  assumes: DURABLE_DISK_ASSUMPTION_TEXT,
  unless: describeDiskWipe,
  source: 'ZooKeeper Internals, Leader Activation: a quorum has acknowledged NEWLEADER',
  start: ({ candidates }) =>
    createStatelessChecker((step) => {
      const transition = getLeaderActivationTransition(step);
      // An initial leader set by the scenario is assumed to have a quorum.
      if (transition === null || step.event.kind === 'start') return null;
      const { node, after } = transition;
      const have = candidates.filter(
        (id) => getFleDurableState(step.world, id).currentEpoch >= after.epoch,
      ).length;
      if (have >= getMajoritySize(candidates)) return null;
      const why = formatClause`${node} started serving in epoch ${after.epoch}, which is on disk on only ${have} of ${candidates.length} servers`;
      return createViolation(step, why, [node]);
    }),
};
