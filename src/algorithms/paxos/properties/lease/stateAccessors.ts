/**
 * Reads the states, messages and timers of a PaxosLease step for the property checkers, without
 * using the handlers.
 */
import type { AnyMessage, NodeId, Step, TimerView, WorldView } from '../../../../engine/protocol';
import { readNodeTransition } from '../../../../properties/stepAccessors';
import type { CheckerRunInfo } from '../../../../properties/types';
import type { LeaseState } from '../../protocol/lease/types';
import { getVariant } from '../stateAccessors';

export const isLeaseRun = (run: CheckerRunInfo): boolean => getVariant(run) === 'lease';

/** Returns null if no node took part in the step. */
export const getTransition = readNodeTransition<LeaseState>;

/** Returns the message that the step handled if it has this type, and null otherwise. */
export function getHandledMessage(step: Step, type: string): AnyMessage | null {
  const { event, message, node } = step;
  return event.kind !== 'drop' && node !== null && message?.type === type ? message : null;
}

/** Returns the first message of this type that the step sent. A broadcast counts as one message. */
export function findSentMessage(step: Step, type: string): AnyMessage | null {
  for (const effect of step.effects) {
    if (effect.do === 'send' && effect.message.type === type) return effect.message;
  }
  return null;
}

/**
 * Returns the 1-based position of the ballot's proposer in the node list. The ballot encoding is
 * part of the message format.
 */
export function getBallotProposerPosition(ballot: number): number {
  return ballot % 64;
}

export function getBallotRestartCounter(ballot: number): number {
  return Math.floor(ballot / 64) % 10_000;
}

/**
 * Returns the timer of the lease that a node holds, or null if it holds none or the timer has
 * expired.
 */
export function findRunningLeaseTimer(world: WorldView, id: NodeId): TimerView | null {
  const node = world.node(id);
  const held = node.up ? ((node.state as LeaseState | null)?.held ?? null) : null;
  if (held === null) return null;
  const timer = node.timers.find(({ name, key }) => name === 'lease' && key === held.timer);
  return timer !== undefined && timer.dueUs > world.us ? timer : null;
}
