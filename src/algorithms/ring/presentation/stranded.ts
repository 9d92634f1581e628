/**
 * A leader of whom some will never hear: their election died out, at a gap in the ring or at a cut, and nothing of
 * their own wakes them. Why, and what would reach them.
 */
import type { NodeId, Stranded, WorldView } from '../../../engine/protocol';
import { neighbour } from '../protocol/order';

/**
 * `bothWays`: elections use both directions. `renews`: what the leader begins anew goes all the way round, past those
 * that still wait.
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
    // Those that wait swallow every id that is worse than theirs: only the leader's own comes through.
    return renews ? { phrase, wayOn: 'timeout', node: leader } : { phrase, wayOn: 'replay' };
  };
}
