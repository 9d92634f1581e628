/** The properties of the election in a tree. */
import type { NodeId, Step } from '../../../engine/protocol';
import { hasEdge } from '../../../lib/graphs/graphSearch';
import { formatNode } from '../../../lib/nodeNames';
import { defineProperty } from '../../../properties/defineProperty';
import {
  createMessageCountProperty,
  createRightWinnerProperty,
  createSpanningTreeProperty,
  createTerminationProperty,
} from '../../../properties/election/singleElectionProperties';
import { createRewindableMap } from '../../../properties/rewindableState';
import { findSentMessages } from '../../../properties/stepAccessors';
import type { Property } from '../../../properties/types';
import type { State } from '../protocol/types';

const source = 'Fokkink, Distributed Algorithms, section 9.2';

const getParent = (state: object): NodeId | null => (state as State).parent;

/** True if the node decides in this step, and it and its parent chose each other. */
function decidesAtCrossing({ node, effects, world }: Step): boolean {
  if (node === null || !effects.some((one) => one.do === 'believes' && one.leader !== null))
    return false;
  const parent = getParent(world.node(node).state);
  return parent !== null && world.node(parent).up && getParent(world.node(parent).state) === node;
}

const tokenAfterWakeup = defineProperty({
  id: 'tokenAfterWakeup',
  isInternal: true,
  claim: 'A node sends a token only after a WAKEUP from every neighbor.',
  source,
  memory: () => ({ received: createRewindableMap<string, true>() }),
  holds(step, { received }) {
    const { event, node, from, message, world } = step;
    if (node === null) return true;
    if (event.kind === 'deliver' && message?.type === 'WAKEUP')
      received.set(`${from}>${node}`, true);
    if (findSentMessages(step, 'TOKEN').length === 0) return true;
    const silent = world.candidates.find(
      (id) => hasEdge(world.topology, id, node) && !received.get(`${id}>${node}`),
    );
    if (silent === undefined) return true;
    const why = `${formatNode(node)} sent a token without a WAKEUP from ${formatNode(silent)}`;
    return { why, nodes: [node, silent] };
  },
});

export const properties: readonly Property[] = [
  createRightWinnerProperty({
    claim: 'A node that decides names the node with the highest ID in the tree.',
    among: 'all',
    assumes: '',
    source,
  }),
  createSpanningTreeProperty({
    claim: 'When two tokens cross on an edge, every node’s chain of parents leads to that edge.',
    getParent,
    completesTree: decidesAtCrossing,
    source,
  }),
  tokenAfterWakeup,
  createTerminationProperty({ source }),
  createMessageCountProperty({
    claim: 'The election takes 4n − 4 messages: one WAKEUP and one token each way on every edge.',
    getBounds: ({ nodes }) => [4 * nodes - 4, 4 * nodes - 4],
    source,
  }),
];
