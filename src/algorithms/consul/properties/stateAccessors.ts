/**
 * Reads the states and messages of a Consul step for the property checkers, without using the
 * handlers.
 */
import type {
  ConsulClientState,
  ConsulMessages,
  ConsulParams,
  ConsulServerState,
} from '../protocol/types';
import type { NodeId, Step, Micros, WorldView } from '../../../engine/protocol';
import type { FaultStats } from '../../../properties/types';
import { findSentMessages, readNodeTransitionOfKind } from '../../../properties/stepAccessors';
import type { SentMessageFinder, NodeTransition } from '../../../properties/stepAccessors';
import { describeWipe } from '../../../properties/describeFaults';

/**
 * Returns the server's state before and after the step, or null if the step did not run on a
 * server.
 */
export function getConsulServerTransition(step: Step): NodeTransition<ConsulServerState> | null {
  return readNodeTransitionOfKind<ConsulServerState>(step, 'replica');
}

/**
 * Returns the client's state before and after the step, or null if the step did not run on a
 * client.
 */
export function getConsulClientTransition(step: Step): NodeTransition<ConsulClientState> | null {
  return readNodeTransitionOfKind<ConsulClientState>(step, 'candidate');
}

export function getConsulParams(step: Step): ConsulParams {
  return step.params as ConsulParams;
}

export function getLocalTimeUs({ world }: Step, node: NodeId): Micros {
  return world.node(node).clock.localUs;
}

export const isStartOrRestart = ({ event }: Step): boolean =>
  event.kind === 'start' || event.kind === 'restart';

/** Returns the messages of one type that the step sent, excluding network duplicates. */
export const getSentMessages: SentMessageFinder<ConsulMessages> = findSentMessages;

/** Returns the live clients that believe they are the leader. */
export function findSelfBelievedLeaders(
  world: WorldView,
  clients: readonly NodeId[],
): readonly NodeId[] {
  return clients.filter((id) => {
    const { up, state } = world.node(id);
    return up && (state as ConsulClientState).role === 'leader';
  });
}

export const DURABLE_DISK_ASSUMPTION_TEXT =
  'No disk is wiped, so everything the servers have written survives a crash.';

/** Returns an explanation if a disk was wiped in this run, and an empty string otherwise. */
export function describeDiskLoss(faultStats: FaultStats, world: WorldView): string {
  return describeWipe(faultStats, getServerIds(world), 'so a server lost data that it had written');
}

export const getServerIds = (world: WorldView): readonly NodeId[] =>
  world.ids.filter((id) => world.node(id).kind === 'replica');
