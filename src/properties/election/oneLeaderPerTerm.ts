/** The generic safety property for algorithms with terms. */
import type { NodeId } from '../../engine/protocol';
import { formatClause } from '../../lib/nodeNames';
import { createViolation, createRewindableMap, createStatefulChecker } from '../rewindableState';
import type { Property } from '../types';
import type { PropertyTextOverrides } from './createLivenessProperty';
import { describeWipe } from '../describeFaults';

export interface OneLeaderPerTermOptions extends PropertyTextOverrides, Pick<Property, 'unless'> {
  /** The algorithm's word for a term, such as "ballot". */
  readonly termName?: string;
}

export function createOneLeaderPerTermProperty({
  termName = 'term',
  ...overrides
}: OneLeaderPerTermOptions = {}): Property {
  return {
    id: 'oneLeaderPerTerm',
    kind: 'MUST',
    claim: `At most one node becomes the leader in each ${termName}.`,
    assumes: 'No disk loses its data.',
    unless: (faultStats, world) => describeWipe(faultStats, world.candidates),
    source: 'Generic election property',
    ...overrides,
    start: () => {
      const leaders = createRewindableMap<number, NodeId>();
      return createStatefulChecker([leaders], {
        see: (step, facts) => {
          for (const fact of facts) {
            if (fact.fact !== 'belief' || fact.leader !== fact.node || fact.attempt === null)
              continue;
            const first = leaders.get(fact.attempt) ?? fact.node;
            if (first !== fact.node) {
              const why = formatClause`${first} and ${fact.node} both became the leader in ${termName} ${fact.attempt}`;
              return createViolation(step, why, [first, fact.node]);
            }
            leaders.set(fact.attempt, first);
          }
          return null;
        },
      });
    },
  };
}
