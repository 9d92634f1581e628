/** Typed access to the states and messages in a step. */
import type { Params, State } from '../protocol/types';
import type { AnyMessage, Step } from '../../../engine/protocol';
import { readNodeTransition } from '../../../properties/stepAccessors';
import type { NodeTransition } from '../../../properties/stepAccessors';

export type Transition = NodeTransition<State>;

export const getTransition = readNodeTransition<State>;

export function getParams(step: Step): Params {
  return step.params as Params;
}

const RING_MESSAGE_TYPES = ['ELECTION', 'ELECTED', 'COORDINATOR', 'PROBE', 'REPLY'];

/** True for messages that travel around the ring, and false for ACK, PING and PONG. */
export function isRingMessage(message: AnyMessage | null): boolean {
  return message !== null && RING_MESSAGE_TYPES.includes(message.type);
}

/** True for a message that announces the leader. */
export function isAnnouncement({ type }: AnyMessage): boolean {
  return type === 'ELECTED' || type === 'COORDINATOR';
}

/** The ring messages sent in this step, excluding duplicates created by the network. */
export function getSentMessages(step: Step): readonly AnyMessage[] {
  const found: AnyMessage[] = [];
  for (const effect of step.effects) {
    if (effect.do !== 'send' || !isRingMessage(effect.message)) continue;
    if (!found.includes(effect.message)) found.push(effect.message);
  }
  return found;
}

/** Returns null if the step did not handle a ring message. */
export function getReceivedMessage(step: Step): AnyMessage | null {
  const { event, message, node } = step;
  return event.kind !== 'drop' && node !== null && isRingMessage(message) ? message : null;
}

/** True if the node started an election in this step. */
export function hasStartedElection(step: Step): boolean {
  return step.effects.some((effect) => effect.do === 'attempt');
}

export function isParticipant({ status }: State): boolean {
  return status === 'running' || status === 'outbid';
}
