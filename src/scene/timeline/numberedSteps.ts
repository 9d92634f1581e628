/** Highlights the steps of an explanation in the timeline, and gives each a numbered badge. */
import type { NodeId } from '../../engine/protocol';
import { listMessageChain } from '../../narration/causalPast';
import type { RunView } from '../../session/types';
import type { CausalHighlight } from './causalCone';
import type { TimelineStepBadge } from './types';

export interface NumberedStep {
  readonly event: number;
  readonly node: NodeId | null;
}

export const STEP_BADGE_RADIUS_PX = 9;

/**
 * Highlights the steps and the messages that led to them. Of the messages that the steps sent, it
 * highlights those that were dropped or that reached the node of a later step.
 */
export function createStepHighlight(run: RunView, steps: readonly NumberedStep[]): CausalHighlight {
  const listed = new Set(steps.map(({ event }) => event));
  const events = new Set([...listed].flatMap((event) => [event, ...listMessageChain(run, event)]));
  const messages = new Set([...events].map((event) => run.trace.messageOf(event)));
  const isRelevantSend = (sent: number): boolean => {
    const { sentBy, endedBy, to } = run.trace.sent(sent);
    if (!listed.has(sentBy) || endedBy < 0) return false;
    const isUsed = steps.some(({ node, event }) => node === to && event >= endedBy);
    return isUsed || run.trace.kind(endedBy) === 'drop';
  };
  return {
    extendTo: () => undefined,
    of: (event) => (events.has(event) ? 'past' : 'none'),
    getMessageRelation: (sent) => (messages.has(sent) || isRelevantSend(sent) ? 'past' : 'none'),
  };
}

/** Places a badge on each point, in order. A badge that would cover an earlier one moves right. */
export function placeStepBadges(
  points: readonly { readonly x: number; readonly y: number }[],
): readonly TimelineStepBadge[] {
  const size = 2 * STEP_BADGE_RADIUS_PX + 1;
  const badges: TimelineStepBadge[] = [];
  for (const { x, y } of points) {
    const neighbors = badges.filter((other) => Math.abs(other.y - y) < size - 2);
    const freeX = Math.max(x, ...neighbors.map((other) => other.x + size));
    badges.push({ number: badges.length + 1, x: freeX, y });
  }
  return badges;
}
