/** The properties of the election in a tree. */
import type { LayerState, NodeId, Step } from '../../../engine/protocol';
import { hasEdge } from '../../../lib/graphSearch';
import { formatClause } from '../../../lib/nodeNames';
import {
  createMessageCountProperty,
  createRightWinnerProperty,
  createSpanningTreeProperty,
  createTerminationProperty,
  describeCrashOrLoss,
  describeRestart,
} from '../../../properties/election/singleElectionProperties';
import {
  createRewindableMap,
  createStatefulChecker,
  createViolation,
} from '../../../properties/rewindableState';
import { findSentMessages } from '../../../properties/stepAccessors';
import type { Checker, Property } from '../../../properties/types';
import type { State } from '../protocol/types';

const source = 'Fokkink, Distributed Algorithms, section 9.2';

const getParent = (state: LayerState): NodeId | null => (state as unknown as State).parent;

/** True if the node decides in this step, and it and its parent chose each other. */
function decidesAtCrossing({ node, effects, world }: Step): boolean {
  if (node === null || !effects.some((one) => one.do === 'believes' && one.leader !== null))
    return false;
  const parent = getParent(world.node(node).state);
  return parent !== null && world.node(parent).up && getParent(world.node(parent).state) === node;
}

function createWakeupChecker(): Checker {
  const received = createRewindableMap<string, true>();
  return createStatefulChecker([received], {
    see: (step) => {
      const { event, node, from, message, world } = step;
      if (node === null) return null;
      if (event.kind === 'deliver' && message?.type === 'WAKEUP')
        received.set(`${from}>${node}`, true);
      if (findSentMessages(step, 'TOKEN').length === 0) return null;
      const silent = world.candidates.find(
        (id) => hasEdge(world.topology, id, node) && !received.get(`${id}>${node}`),
      );
      if (silent === undefined) return null;
      const why = formatClause`${node} sent a token without a WAKEUP from ${silent}`;
      return createViolation(step, why, [node, silent]);
    },
  });
}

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
    assumes: 'No node restarts. Crashes, partitions and lost or duplicated messages are allowed.',
    unless: describeRestart,
    source,
  }),
  {
    id: 'tokenAfterWakeup',
    kind: 'MUST',
    isInternal: true,
    claim: 'A node sends a token only after a WAKEUP from every neighbor.',
    assumes: '',
    source,
    start: createWakeupChecker,
  },
  createTerminationProperty({
    claim: 'When the last message has arrived, every node knows the leader.',
    assumes: 'No node crashes, and no message is lost.',
    unless: describeCrashOrLoss,
    source,
  }),
  createMessageCountProperty({
    claim: 'The election takes 4n − 4 messages: one WAKEUP and one token each way on every edge.',
    getBounds: ({ nodes }) => [4 * nodes - 4, 4 * nodes - 4],
    source,
  }),
];
