/**
 * Detects nodes that will never learn of the leader, because their election stalled at a crashed
 * node or a partition and they have no timer running. Reports the cause and a remedy.
 */
import type { NodeId, Stranded, WorldView } from '../../../engine/protocol';
import { neighbour } from '../protocol/order';

/**
 * `isBidirectional`: elections use both directions of the ring. `canReelect`: a new election
 * started by the leader gets past the waiting nodes and all the way around the ring.
 */
export function strandedOn(bothWays: boolean, renews: boolean) {
  return ({ candidates, node, linked }: WorldView, leader: NodeId): Stranded | null => {
    const lost = candidates.filter((id) => node(id).up && node(id).belief.leader === null);
    const isIdle = (id: NodeId): boolean => {
      const { paused, writingUntilUs, inbox, timers } = node(id);
      return !paused && writingUntilUs === null && inbox === 0 && timers.length === 0;
    };
    if (lost.length === 0 || !lost.every(isIdle)) return null;
    const values = { leader, others: lost.join(', ') };
    const gap = candidates.find((id) => !node(id).up);
    if (gap !== undefined) {
      const phrase = { key: 'stranded.gap', values: { ...values, gap } };
      return { phrase, wayOn: 'restart', node: gap };
    }
    const isTorn = candidates.some((id) => {
      const next = neighbour(candidates, id, 'right');
      return next !== id && (!linked(id, next) || (bothWays && !linked(next, id)));
    });
    if (isTorn) return { phrase: { key: 'stranded.torn', values }, wayOn: 'heal' };
    const phrase = { key: `stranded.${lost.length === 1 ? 'one' : 'many'}`, values };
    // Waiting nodes discard every ID that is worse than their own, so only the leader's ID can get
    // through.
    return renews ? { phrase, wayOn: 'timeout', node: leader } : { phrase, wayOn: 'replay' };
  };
}
