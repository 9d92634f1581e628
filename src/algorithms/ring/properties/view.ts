/**
 * Helpers that the ring property checkers use to read states and messages from a step. They do not
 * depend on the handlers.
 */
import type { RingParams, RingState } from '../protocol/types';
import type { AnyMessage, Step } from '../../../engine/protocol';
import { readStep } from '../../../properties/steps';
import type { Stepped as SteppedNode } from '../../../properties/steps';

/** A node with its state before and after a step. */
export type Stepped = SteppedNode<RingState>;

/** Returns null if no node ran in this step. */
export const stepped = readStep<RingState>;

export function paramsOf(step: Step): RingParams {
  return step.params as RingParams;
}

const TOKENS: readonly string[] = ['ELECTION', 'ELECTED', 'COORDINATOR', 'PROBE', 'REPLY'];

/** True for messages that travel around the ring, and false for ACK, PING and PONG. */
export function isToken(message: AnyMessage | null): boolean {
  return message !== null && TOKENS.includes(message.type);
}

/** True for a message that announces the leader. */
export function isAnnouncement({ type }: AnyMessage): boolean {
  return type === 'ELECTED' || type === 'COORDINATOR';
}

/** The ring messages sent in this step, excluding duplicates created by the network. */
export function sent(step: Step): readonly AnyMessage[] {
  const found: AnyMessage[] = [];
  for (const effect of step.effects) {
    if (effect.do !== 'send' || !isToken(effect.message)) continue;
    if (!found.includes(effect.message)) found.push(effect.message);
  }
  return found;
}

/** Returns null if the step did not handle a ring message. */
export function handled(step: Step): AnyMessage | null {
  const { event, message, node } = step;
  return event.kind !== 'drop' && node !== null && isToken(message) ? message : null;
}

/** True if the node started an election in this step. */
export function began(step: Step): boolean {
  return step.effects.some((effect) => effect.do === 'attempt');
}

export function takesPart({ status }: RingState): boolean {
  return status === 'running' || status === 'outbid';
}
