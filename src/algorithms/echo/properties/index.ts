/** The properties of the echo algorithm with extinction. */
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

const source = 'Fokkink, Distributed Algorithms, section 9.3';
const safety = {
  source,
  assumes: 'No node restarts. Crashes, partitions and lost or duplicated messages are allowed.',
  unless: describeRestart,
};

function createEchoChecker(): Checker {
  const received = createRewindableMap<string, true>();
  return createStatefulChecker([received], {
    see: (step) => {
      const { event, node, from, message, world } = step;
      if (event.kind !== 'deliver' || node === null) return null;
      received.set(`${from}>${node}#${String(message?.['wave'])}`, true);
      const wave = findSentMessages<{ wave: number }>(step, 'ECHO')[0]?.message.wave;
      if (wave === undefined) return null;
      const silent = world.candidates.find(
        (id) => hasEdge(world.topology, id, node) && !received.get(`${id}>${node}#${wave}`),
      );
      if (silent === undefined) return null;
      const why = formatClause`${node} echoed wave ${wave} without a message of that wave from ${silent}`;
      return createViolation(step, why, [node, silent]);
    },
  });
}

export const properties: readonly Property[] = [
  createRightWinnerProperty({
    claim: 'Only the initiator with the highest ID can become the leader.',
    among: 'initiators',
    ...safety,
  }),
  createSpanningTreeProperty({
    claim: 'When a wave completes, the parents form a spanning tree whose root is the initiator.',
    getParent: (state) => (state as unknown as State).parent,
    completesTree: ({ effects, node }) =>
      effects.some((effect) => effect.do === 'believes' && effect.leader === node),
    ...safety,
  }),
  {
    id: 'echoAfterAllAnswers',
    kind: 'MUST',
    isInternal: true,
    claim: 'A node echoes a wave only after every neighbor has sent it a message of that wave.',
    assumes: '',
    source,
    start: createEchoChecker,
  },
  createTerminationProperty({
    claim: 'When the last message has arrived, every node knows the leader.',
    assumes: 'No node crashes, and no message is lost.',
    unless: describeCrashOrLoss,
    source,
  }),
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
