/**
 * Helpers that the ZooKeeper recipe's property checkers use to read states and messages without
 * importing handlers.
 */
import type { NodeId, Step, WorldView } from '../../../engine/protocol';
import { describeWipe } from '../../../properties/describeFaults';
import { readNodeTransition, readNodeTransitionOfKind } from '../../../properties/stepAccessors';
import type { NodeTransition } from '../../../properties/stepAccessors';
import type { FaultStats } from '../../../properties/types';
import type { ClientState, ListedZnode, ServerState } from '../protocol/types';

const SERVER_KINDS: readonly string[] = ['server', 'replica'];

export function getServerTransition(step: Step): NodeTransition<ServerState> | null {
  const isServer = step.node !== null && SERVER_KINDS.includes(step.world.node(step.node).kind);
  return isServer ? readNodeTransition(step) : null;
}

export const getClientTransition = (step: Step): NodeTransition<ClientState> | null =>
  readNodeTransitionOfKind(step, 'client');

/** Returns all server IDs in node order. */
export function getServerIds(world: WorldView): readonly NodeId[] {
  return world.ids.filter((id) => SERVER_KINDS.includes(world.node(id).kind));
}

/** Returns the znode with the lowest sequence number, or null if there is none. */
export function findLowestZnode<T extends ListedZnode>(nodes: readonly T[]): T | null {
  let first: T | null = null;
  for (const child of nodes) if (first === null || child.node < first.node) first = child;
  return first;
}

/**
 * Reports a disk wipe, which voids ZooKeeper's guarantees. Returns an empty string if no disk was
 * wiped.
 */
export function describeDiskWipe(faultStats: FaultStats, world: WorldView): string {
  return describeWipe(faultStats, getServerIds(world), 'so a server lost data that it had written');
}
