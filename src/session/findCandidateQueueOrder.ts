/** Finds the order in which the candidates of a coordination service first queue for leadership. */
import type { NodeId } from '../engine/protocol';
import type { Session } from './types';

/** Bounds the search, because a queue may never form, for example on a lossy network. */
const MAX_EVENTS = 4000;

/** Returns 0 for the leader, and Infinity for a candidate that is not in the queue yet. */
function getQueuePosition({ algorithm, world }: Session, id: NodeId): number {
  const { state, belief } = world.node(id);
  if (belief.leader === id) return 0;
  const decorations = algorithm.presentation.decorations(state, world, id);
  return decorations.find((one) => one.kind === 'queue')?.place ?? Infinity;
}

/**
 * Returns the order in which candidates queue for leadership, by simulating the throwaway session
 * `scratch`. Candidates that never queue come last.
 */
export function findCandidateQueueOrder(scratch: Session): readonly NodeId[] {
  const { candidates } = scratch.world;
  while (scratch.playhead.event < MAX_EVENTS && scratch.stepForward()) {
    if (candidates.every((id) => getQueuePosition(scratch, id) < Infinity)) break;
  }
  const getRank = (id: NodeId): number => Math.min(getQueuePosition(scratch, id), MAX_EVENTS);
  return candidates.toSorted((a, b) => getRank(a) - getRank(b));
}
