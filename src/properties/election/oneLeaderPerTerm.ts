/** The generic safety property for algorithms with terms. */
import type { NodeId } from '../../engine/protocol';
import { formatClause } from '../../lib/nodeNames';
import { defineProperty } from '../defineProperty';
import { createRewindableMap } from '../rewindableState';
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
  return defineProperty({
    id: 'oneLeaderPerTerm',
    claim: `At most one node becomes the leader in each ${termName}.`,
    assumes: 'No disk loses its data.',
    unless: (faultStats, world) => describeWipe(faultStats, world.candidates),
    source: 'Generic election property',
    ...overrides,
    memory: () => ({ leaders: createRewindableMap<number, NodeId>() }),
    holds(_step, { leaders }, facts) {
      for (const fact of facts) {
        if (fact.fact !== 'belief' || fact.leader !== fact.node || fact.attempt === null) continue;
        const first = leaders.get(fact.attempt) ?? fact.node;
        if (first !== fact.node) {
          const why = formatClause`${first} and ${fact.node} both became the leader in ${termName} ${fact.attempt}`;
          return { why, nodes: [first, fact.node] };
        }
        leaders.set(fact.attempt, first);
      }
      return true;
    },
  });
}
