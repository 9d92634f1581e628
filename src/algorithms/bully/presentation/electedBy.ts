/**
 * Explains why a node won the election in either Bully variant: it has the highest ID, or no higher
 * node replied.
 */
import type { Face } from '../../../engine/protocol';

export const electedBy: NonNullable<Face['electedBy']> = ({ node, world, began }) => {
  const { priority } = world.node(node);
  const isTop = world.candidates.every((id) => world.node(id).priority <= priority);
  if (isTop) return 'elected.top';
  return began ? null : 'elected.noneAbove';
};

export const electedTexts = {
  'elected.top': 'it has the highest ID',
  'elected.noneAbove': 'no node with a higher ID replied',
};
