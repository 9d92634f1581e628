/**
 * Helpers that the ZooKeeper recipe's property checkers use to read states and messages without
 * importing handlers.
 */
import type {
  Znode,
  ZooKeeperClientState,
  ZooKeeperServerState,
  DataTree,
  ZooKeeperMessages,
  ZooKeeperParams,
} from '../protocol/types';
import type { NodeId, Step, WorldView } from '../../../engine/protocol';
import type { FaultStats } from '../../../properties/types';
import { readNodeTransition, readNodeTransitionOfKind } from '../../../properties/stepAccessors';
import type { NodeTransition } from '../../../properties/stepAccessors';
import { describeWipe } from '../../../properties/describeFaults';

const SERVER_KINDS: readonly string[] = ['server', 'replica'];

/**
 * Returns the server's state before and after the step, or null if the step did not run on a
 * server.
 */
export function getZooKeeperServerTransition(
  step: Step,
): NodeTransition<ZooKeeperServerState> | null {
  const isServer = step.node !== null && SERVER_KINDS.includes(step.world.node(step.node).kind);
  return isServer ? readNodeTransition<ZooKeeperServerState>(step) : null;
}

/**
 * Returns the candidate's state before and after the step, or null if the step did not run on a
 * candidate.
 */
export function getZooKeeperClientTransition(
  step: Step,
): NodeTransition<ZooKeeperClientState> | null {
  return readNodeTransitionOfKind<ZooKeeperClientState>(step, 'client');
}

export function getZooKeeperParams(step: Step): ZooKeeperParams {
  return step.params as ZooKeeperParams;
}

/** Returns all server IDs in node order. */
export function getServerIds(world: WorldView): readonly NodeId[] {
  return world.ids.filter((id) => SERVER_KINDS.includes(world.node(id).kind));
}

export function getZooKeeperClientState(world: WorldView, client: NodeId): ZooKeeperClientState {
  return world.node(client).state as ZooKeeperClientState;
}

/** Returns the message that the step delivered if it has this type, otherwise null. */
export function getDeliveredMessage<T extends keyof ZooKeeperMessages & string>(
  step: Step,
  type: T,
): ZooKeeperMessages[T] | null {
  if (step.event.kind !== 'deliver' || step.message?.type !== type) return null;
  return step.message as unknown as ZooKeeperMessages[T];
}

/** Returns the znode with the lowest sequence number, or null if the queue is empty. */
export function findLowestZnode({ nodes }: DataTree): Znode | null {
  let first: Znode | null = null;
  for (const child of nodes) if (first === null || child.node < first.node) first = child;
  return first;
}

export function getDeletedZnodes(before: DataTree, after: DataTree): readonly Znode[] {
  if (before.nodes === after.nodes) return [];
  return before.nodes.filter(({ node }) => !after.nodes.some((one) => one.node === node));
}

export const DURABLE_DISK_ASSUMPTION_TEXT =
  'No disk is wiped, so everything ZooKeeper has written survives a crash.';

/**
 * Reports a disk wipe, which voids ZooKeeper's guarantees. Returns an empty string if no disk was
 * wiped.
 */
export function describeDiskWipe(faultStats: FaultStats, world: WorldView): string {
  return describeWipe(faultStats, getServerIds(world), 'so a server lost data that it had written');
}
