/** FloodMax exercises: the form's fields and the message formulas. */
import { groupBy } from '../../lib/collections/groupBy';
import type { Derivation, ExerciseDefinitions, SolvedExercise } from '../../scenario/types';
import { deriveSum, formatCount } from '../shared/derivations';
import type { Params } from './protocol/types';

function describeRules(params: object): readonly string[] {
  const { optimized, assumedDiameter } = params as Params;
  return [
    optimized
      ? 'This is OptFloodMax: after round 1, a node sends only if it has just learned a higher ID. It then sends to all its neighbors, including the one that it learned the ID from.'
      : 'In every round, each node sends the highest ID that it knows to all its neighbors.',
    `The nodes stop after ${assumedDiameter === null ? 'D rounds, where D is the diameter of the graph' : formatCount(assumedDiameter, 'round')}.`,
  ];
}

function deriveMessages({ graph, params, messages }: SolvedExercise): Derivation<number> {
  const { edges, diameter } = graph;
  const size = `The graph has m = ${formatCount(edges, 'edge')}, and its diameter is D = ${diameter}.`;
  if (!(params as Params).optimized) {
    const result = 2 * edges * diameter;
    return { steps: [size, `Total: 2mD = 2 × ${edges} × ${diameter} = ${result}.`], result };
  }
  const { steps, result } = deriveSum(
    [...groupBy(messages, ({ round }) => round)].map(([round, sent]) => {
      const senders = [...groupBy(sent, ({ from }) => from)].map(
        ([id, { length }]) => `node ${id} sends ${length}`,
      );
      const text = round === 1 ? `all nodes send 2m = ${sent.length} messages` : senders.join(', ');
      return [sent.length, `Round ${round}: ${text}.`];
    }),
  );
  return { steps: [size, ...steps], result };
}

export const exercises: ExerciseDefinitions = {
  default: {
    algorithmHint: 'Synchronous rounds on any graph whose diameter the nodes know',
    fields: ['topology'],
    conventions: [
      {
        id: 'optimized',
        storedIn: 'params',
        label: 'Messages',
        options: [
          { value: false, label: 'sent in every round (FloodMax)' },
          { value: true, label: 'sent only with new IDs (OptFloodMax)' },
        ],
      },
    ],
    describeRules,
    describedParams: ['assumedDiameter'],
    deriveMessages,
    getFormulas: ({ optimized }) => [
      {
        case: optimized === true ? 'upperBound' : 'exact',
        when: `the nodes know the diameter and send ${optimized === true ? 'only new IDs' : 'in every round'}`,
        text: '2mD',
        evaluate: (_n, { edges, diameter }) => 2 * edges * diameter,
      },
    ],
  },
};
