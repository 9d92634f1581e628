/** The properties of the echo algorithm with extinction. */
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

const source = 'Fokkink, Distributed Algorithms, section 9.3';

const echoAfterAllAnswers = defineProperty({
  id: 'echoAfterAllAnswers',
  isInternal: true,
  claim: 'A node echoes a wave only after every neighbor has sent it a message of that wave.',
  source,
  memory: () => ({ received: createRewindableMap<string, true>() }),
  holds(step, { received }) {
    const { event, node, from, message, world } = step;
    if (event.kind !== 'deliver' || node === null) return true;
    received.set(`${from}>${node}#${String(message?.['wave'])}`, true);
    const wave = findSentMessages<{ wave: number }>(step, 'ECHO')[0]?.message.wave;
    if (wave === undefined) return true;
    const silent = world.candidates.find(
      (id) => hasEdge(world.topology, id, node) && !received.get(`${id}>${node}#${wave}`),
    );
    if (silent === undefined) return true;
    const why = `${formatNode(node)} echoed wave ${wave} without a message of that wave from ${formatNode(silent)}`;
    return { why, nodes: [node, silent] };
  },
});

export const properties: readonly Property[] = [
  createRightWinnerProperty({ among: 'initiators', source }),
  createSpanningTreeProperty({
    claim: 'When a wave completes, the parents form a spanning tree whose root is the initiator.',
    getParent: ({ parent }: State) => parent,
    completesTree: ({ effects, node }) =>
      effects.some((effect) => effect.do === 'believes' && effect.leader === node),
    source,
  }),
  echoAfterAllAnswers,
  createTerminationProperty({ source }),
  createMessageCountProperty({
    claim:
      'With m edges, the winning wave takes 2m messages, every other wave at most 2m, and the announcement n − 1.',
    getBounds: ({ nodes, edges, initiators }) => [
      2 * edges + nodes - 1,
      2 * edges * initiators + nodes - 1,
    ],
    source,
  }),
];
