/** Typed access to the states in a step. */
import type { NodeId, Step, WorldView } from '../../../engine/protocol';
import { describeWipe } from '../../../properties/describeFaults';
import { readNodeTransition } from '../../../properties/stepAccessors';
import type { NodeTransition } from '../../../properties/stepAccessors';
import type { FaultStats } from '../../../properties/types';
import type { StableState, State } from '../protocol/types';

/** No server can recover from a wiped disk. */
export const ASSUMES_DURABLE_DISKS = {
  assumes: 'Data written to disk is never lost.',
  unless: (faultStats: FaultStats, world: WorldView) => describeWipe(faultStats, world.candidates),
};

/** A server's state before and after one step. */
export type Transition = NodeTransition<State>;

export const getTransition = readNodeTransition<State>;

export const isActiveLeader = ({ state, zab }: State): boolean =>
  state === 'LEADING' && zab === 'BROADCAST';

/** Returns the transition of a server that starts serving as leader in this step, otherwise null. */
export function getActivation(step: Step): Transition | null {
  const transition = getTransition(step);
  if (transition === null || !isActiveLeader(transition.after)) return null;
  return isActiveLeader(transition.before) && transition.before.epoch === transition.after.epoch
    ? null
    : transition;
}

/** Returns the transition of a server that decides on a leader in this step, otherwise null. */
export function getDecision(step: Step): Transition | null {
  const transition = getTransition(step);
  if (transition === null || step.event.kind === 'start') return null;
  return transition.before.state === 'LOOKING' && transition.after.state !== 'LOOKING'
    ? transition
    : null;
}

export function getDurableState(world: WorldView, id: NodeId): StableState {
  return world.node(id).durable as StableState;
}
