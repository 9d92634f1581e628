/**
 * Helpers that the ring property checkers use to read states and messages from a step. They do not
 * depend on the handlers.
 */
import type { RingParams, RingNodeState } from '../protocol/types';
import type { AnyMessage, Step } from '../../../engine/protocol';
import { readNodeTransition } from '../../../properties/stepAccessors';
import type { NodeTransition as SteppedNode } from '../../../properties/stepAccessors';

/** A node with its state before and after a step. */
export type RingNodeTransition = SteppedNode<RingNodeState>;

/**
 * Returns the ring node that ran in this step with its state before and after, or null if no node
 * ran.
 */
export const getRingNodeTransition = readNodeTransition<RingNodeState>;

export function getRingParams(step: Step): RingParams {
  return step.params as RingParams;
}

const RING_MESSAGE_TYPES: readonly string[] = [
  'ELECTION',
  'ELECTED',
  'COORDINATOR',
  'PROBE',
  'REPLY',
];

/** True for messages that travel around the ring, and false for ACK, PING and PONG. */
export function isRingMessage(message: AnyMessage | null): boolean {
  return message !== null && RING_MESSAGE_TYPES.includes(message.type);
}

/** True for a message that announces the leader. */
export function isLeaderAnnouncement({ type }: AnyMessage): boolean {
  return type === 'ELECTED' || type === 'COORDINATOR';
}

/** The ring messages sent in this step, excluding duplicates created by the network. */
export function getSentRingMessages(step: Step): readonly AnyMessage[] {
  const found: AnyMessage[] = [];
  for (const effect of step.effects) {
    if (effect.do !== 'send' || !isRingMessage(effect.message)) continue;
    if (!found.includes(effect.message)) found.push(effect.message);
  }
  return found;
}

/** Returns null if the step did not handle a ring message. */
export function getReceivedRingMessage(step: Step): AnyMessage | null {
  const { event, message, node } = step;
  return event.kind !== 'drop' && node !== null && isRingMessage(message) ? message : null;
}

/** True if the node started an election in this step. */
export function hasStartedElection(step: Step): boolean {
  return step.effects.some((effect) => effect.do === 'attempt');
}

export function isElectionParticipant({ status }: RingNodeState): boolean {
  return status === 'running' || status === 'outbid';
}
