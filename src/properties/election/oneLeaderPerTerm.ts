/** The generic safety property for algorithms with terms. */
import type { NodeId } from '../../engine/protocol';
import { formatNode } from '../../lib/nodeNames';
import { defineProperty } from '../defineProperty';
import { createRewindableMap } from '../rewindableState';
import type { Property } from '../types';
import { describeWipe } from '../describeFaults';

/** `serverKinds` are the kinds of node, other than the candidates, that take part in the election. */
export function createOneLeaderPerTermProperty(serverKinds: readonly string[]): Property {
  return defineProperty({
    id: 'oneLeaderPerTerm',
    claim: 'At most one node becomes the leader in each term.',
    assumes: 'No disk loses its data.',
    unless(faultStats, world) {
      const servers = world.ids.filter((id) => serverKinds.includes(world.node(id).kind));
      return describeWipe(faultStats, [...world.candidates, ...servers]);
    },
    source: 'Generic election property',
    memory: () => ({ leaders: createRewindableMap<number, NodeId>() }),
    holds(_step, { leaders }, facts) {
      for (const fact of facts) {
        if (fact.fact !== 'belief' || fact.leader !== fact.node || fact.attempt === null) continue;
        const first = leaders.get(fact.attempt) ?? fact.node;
        if (first !== fact.node) {
          const why = `${formatNode(first)} and ${formatNode(fact.node)} both became the leader in term ${fact.attempt}`;
          return { why, nodes: [first, fact.node] };
        }
        leaders.set(fact.attempt, first);
      }
      return true;
    },
  });
}
