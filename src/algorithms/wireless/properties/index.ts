/** The properties of the wireless election. */
import type { NodeId, NodeView, WorldView } from '../../../engine/protocol';
import {
  createMessageCountProperty,
  createRightWinnerProperty,
  createSpanningTreeProperty,
  createTerminationProperty,
} from '../../../properties/election/singleElectionProperties';
import type { Property } from '../../../properties/types';
import type { Params, State } from '../protocol/types';

const source = 'van Steen and Tanenbaum, Distributed Systems, “Elections in wireless environments”';

/** Restates the parameter's documented default, because checkers share no code with the protocol. */
const readCapacity = ({ params, priority }: NodeView): number =>
  (params as Params).capacity ?? (43 * priority) % 100;

/** Counts the nodes that rank below this one by capacity, and then by ID. */
function countWeakerNodes(world: WorldView, id: NodeId): number {
  const own = world.node(id);
  return world.candidates
    .map(world.node)
    .filter(
      (other) => (readCapacity(own) - readCapacity(other) || own.priority - other.priority) > 0,
    ).length;
}

export const properties: readonly Property[] = [
  createRightWinnerProperty({
    claim:
      'Only the node with the highest capacity can become the leader. Between equal capacities, the higher ID wins.',
    among: 'all',
    getScore: countWeakerNodes,
    source,
  }),
  createSpanningTreeProperty({
    claim:
      'When a source announces the leader, the parents form a spanning tree with it as the root.',
    getParent: ({ parent }: State) => parent,
    completesTree: ({ effects, message }) =>
      message?.type === 'ACK' && effects.some((effect) => effect.do === 'believes'),
    source,
  }),
  createTerminationProperty({ source }),
  createMessageCountProperty({
    claim:
      'With m edges, the election that finishes takes 2m − n + 1 ELECTION messages and as many ACKs, no other election takes more, and the announcement takes n − 1.',
    getBounds: ({ nodes, edges, initiators }) => {
      const perElection = 2 * (2 * edges - nodes + 1);
      return [perElection + nodes - 1, perElection * initiators + nodes - 1];
    },
    source,
  }),
];
