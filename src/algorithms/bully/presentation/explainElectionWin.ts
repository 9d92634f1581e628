/**
 * Explains why a node won the election in either Bully variant: it has the highest ID, or no higher
 * node replied.
 */
import type { Presentation } from '../../../engine/protocol';

export const explainBullyElectionWin: NonNullable<Presentation['electedBy']> = ({
  node,
  world,
  began,
}) => {
  const { priority } = world.node(node);
  const isHighest = world.candidates.every((id) => world.node(id).priority <= priority);
  if (isHighest) return 'elected.top';
  return began ? null : 'elected.noneAbove';
};

export const bullyWinReasonTexts = {
  'elected.top': 'it has the highest ID',
  'elected.noneAbove': 'no node with a higher ID replied',
};
