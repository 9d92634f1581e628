/** The properties of Franklin's algorithm. */
import {
  createMessageCountProperty,
  createRightWinnerProperty,
  createTerminationProperty,
} from '../../../properties/election/singleElectionProperties';
import type { Property } from '../../../properties/types';

const source = 'Franklin 1982';

export const properties: readonly Property[] = [
  createRightWinnerProperty({ among: 'initiators', assumes: '', source }),
  createTerminationProperty({ source }),
  createMessageCountProperty({
    claim:
      'With k initiators, there are at most ⌊log₂ k⌋ + 1 phases of 2n messages each. The announcement takes n more.',
    getBounds: ({ nodes, initiators }) => {
      // A node's messages to itself are not counted.
      if (nodes === 1) return [0, 0];
      const count = (phases: number): number => 2 * nodes * phases + nodes;
      return [count(Math.min(initiators, 2)), count(32 - Math.clz32(initiators))];
    },
    source,
  }),
];
