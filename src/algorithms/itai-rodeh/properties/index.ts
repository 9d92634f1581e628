/** The properties of the Itai-Rodeh election. */
import type { WorldView } from '../../../engine/protocol';
import { formatClause } from '../../../lib/nodeNames';
import {
  createTerminationProperty,
  describeCrashOrLoss,
  describeRestart,
} from '../../../properties/election/singleElectionProperties';
import { createStatelessChecker, createViolation } from '../../../properties/rewindableState';
import type { Checker, Property } from '../../../properties/types';

const source = 'Itai and Rodeh 1990, as presented by Fokkink and Pang';

function describeWrongSize({ params, candidates: { length } }: WorldView): string {
  const size = (params as { readonly ringSize: number | null }).ringSize ?? length;
  return size === length ? '' : `the nodes assume a ring of ${size}, but it has ${length}`;
}

const checkWinnerIsAlone: Checker['see'] = (step, facts) => {
  const { node: winner, world } = step;
  if (winner === null || !facts.some((fact) => fact.fact === 'role' && fact.role === 'leader'))
    return null;
  const rival = world.candidates
    .map(world.node)
    .find(({ id, up, role }) => id !== winner && up && role !== 'passive');
  if (rival === undefined) return null;
  const why = formatClause`${winner} became the leader although ${rival.id} had not dropped out`;
  return createViolation(step, why, [winner, rival.id]);
};

export const properties: readonly Property[] = [
  {
    id: 'uniqueLeader',
    kind: 'MUST',
    claim: 'A node becomes the leader only when all other nodes are passive, so at most one does.',
    assumes:
      'The nodes know the ring size, and no node restarts. Crashes and lost or duplicated messages are allowed.',
    unless: (faultStats, world) => describeWrongSize(world) || describeRestart(faultStats),
    source,
    start: () => createStatelessChecker(checkWinnerIsAlone),
  },
  createTerminationProperty({
    claim: 'Messages keep circulating until every node knows that a leader has been elected.',
    assumes: 'The nodes know the ring size, no node crashes, and no message is lost.',
    unless: (faultStats, world) => describeWrongSize(world) || describeCrashOrLoss(faultStats),
    source,
  }),
];
