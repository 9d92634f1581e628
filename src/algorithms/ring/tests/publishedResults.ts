/** Published results for the ring elections, used as test oracles. */
import type { PublishedResult } from '../../../tests/published-results/allPublishedResults';

export const publishedResults: readonly PublishedResult[] = [
  { id: 'O-R1', what: 'Chang-Roberts, best case: 2n - 1' },
  { id: 'O-R2', what: 'worst case: n(n + 1)/2' },
  { id: 'O-R3', what: 'average over all arrangements: n times the n-th harmonic number' },
  { id: 'O-R5', what: 'one initiator: n plus the distance to the highest ID' },
  { id: 'O-R6', what: 'the announcement adds n messages' },
  { id: 'O-R7', what: 'election time with a constant delay' },
  { id: 'O-R8', what: 'message counts do not depend on delays' },
  { id: 'O-R9', what: 'circulating list: 2a messages for a live nodes, or 2ar with r initiators' },
  { id: 'O-R10', what: 'each crashed successor costs one message and one timeout' },
  { id: 'O-R11', what: 'Hirschberg-Sinclair: at most 8n(1 + ⌈log₂ n⌉) messages' },
  {
    id: 'C-R1',
    what: 'the TLA+ specification of Chang-Roberts over all interleavings of three nodes',
    left: 'Covering every interleaving requires a model checker. The swarm samples thousands of interleavings and checks the same properties (G1, G2, G3).',
  },
];
