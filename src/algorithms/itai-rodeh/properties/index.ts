/** The properties of the Itai-Rodeh election. */
import type { WorldView } from '../../../engine/protocol';
import { formatNode } from '../../../lib/nodeNames';
import { defineProperty } from '../../../properties/defineProperty';
import {
  createTerminationProperty,
  describeCrashOrLoss,
  describeRestart,
} from '../../../properties/election/singleElectionProperties';
import type { Property } from '../../../properties/types';
import type { Params } from '../protocol/types';

const source = 'Itai and Rodeh 1990, as presented by Fokkink and Pang';

function describeWrongSize({ params, candidates: { length } }: WorldView): string {
  const size = (params as Params).ringSize ?? length;
  return size === length ? '' : `the nodes assume a ring of ${size}, but it has ${length}`;
}

const uniqueLeader = defineProperty({
  id: 'uniqueLeader',
  claim: 'A node becomes the leader only when all other nodes are passive, so at most one does.',
  assumes:
    'The nodes know the ring size, and no node restarts. Crashes and lost or duplicated messages are allowed.',
  unless: (faultStats, world) => describeWrongSize(world) || describeRestart(faultStats),
  source,
  holds({ node: winner, world }, _memory, facts) {
    if (winner === null || !facts.some((fact) => fact.fact === 'role' && fact.role === 'leader'))
      return true;
    const rival = world.candidates
      .map(world.node)
      .find(({ id, up, role }) => id !== winner && up && role !== 'passive');
    if (rival === undefined) return true;
    const why = `${formatNode(winner)} became the leader although ${formatNode(rival.id)} had not dropped out`;
    return { why, nodes: [winner, rival.id] };
  },
});

export const properties: readonly Property[] = [
  uniqueLeader,
  createTerminationProperty({
    claim: 'Messages keep circulating until every node knows that a leader has been elected.',
    assumes: 'The nodes know the ring size, no node crashes, and no message is lost.',
    unless: (faultStats, world) => describeWrongSize(world) || describeCrashOrLoss(faultStats),
    source,
  }),
];
