/**
 * Typed accessors that Chubby's checkers use to read states and messages from a step, without
 * importing handlers.
 */
import type {
  ChubbyMessages,
  ChubbyParams,
  ChubbyClientState,
  ChubbyReplicaState,
} from '../protocol/types';
import type { NodeId, Step, Micros, WorldView } from '../../../engine/protocol';
import type { FaultStats } from '../../../properties/types';
import { findSentMessages, readNodeTransitionOfKind } from '../../../properties/stepAccessors';
import type { SentMessageFinder, NodeTransition } from '../../../properties/stepAccessors';
import { describeWipe } from '../../../properties/describeFaults';

/**
 * Returns the replica's state before and after the step, or null if the step did not run on a
 * replica.
 */
export function getChubbyReplicaTransition(step: Step): NodeTransition<ChubbyReplicaState> | null {
  return readNodeTransitionOfKind<ChubbyReplicaState>(step, 'replica');
}

/**
 * Returns the client's state before and after the step, or null if the step did not run on a
 * client.
 */
export function getChubbyClientTransition(step: Step): NodeTransition<ChubbyClientState> | null {
  return readNodeTransitionOfKind<ChubbyClientState>(step, 'client');
}

export function getChubbyParams(step: Step): ChubbyParams {
  return step.params as ChubbyParams;
}

/** Returns the node's local clock reading in this step. */
export function getLocalTime({ world }: Step, node: NodeId): Micros {
  return world.node(node).clock.localUs;
}

/** True for a master whose lease has not expired by its own clock. */
export function hasValidMasterLease({ role, leaseEnd }: ChubbyReplicaState, now: Micros): boolean {
  return role === 'master' && leaseEnd !== null && now < leaseEnd;
}

/**
 * True for a master whose new epoch number is stored on a majority. The property checkers count a
 * node as master only from then on.
 */
export function isActiveMaster({ role, stage }: ChubbyReplicaState): boolean {
  return role === 'master' && (stage === 'keepalives' || stage === 'open');
}

/** Returns the messages of one type sent in the step, excluding duplicates made by the network. */
export const getSentMessages: SentMessageFinder<ChubbyMessages> = findSentMessages;

/** Explains how clock rates broke the lease assumption; returns '' if they did not. */
export function explainClockDriftViolation(
  faultStats: FaultStats,
  { marginPpm }: ChubbyParams,
): string {
  // Leases are safe only if the fastest clock rate divided by the slowest is at most 1 / (1 - drift
  // margin).
  if (faultStats.fastestPpm * (1_000_000 - marginPpm) > faultStats.slowestPpm * 1_000_000) {
    return 'clock rates differed by more than the drift margin';
  }
  return '';
}

export const DURABILITY_ASSUMPTION_TEXT =
  'No disk is wiped, so promised ballots and the database survive every crash.';

/** Returns an explanation if a disk was wiped in this run, and an empty string otherwise. */
export function explainDiskWipeViolation(faultStats: FaultStats, world: WorldView): string {
  return describeWipe(faultStats, world.candidates, 'so a replica forgot its promises');
}
