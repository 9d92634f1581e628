/** Published results and test cases for ZooKeeper FLE. */
import type { PublishedResult } from '../../../tests/published-results/allPublishedResults';

export const publishedResults: readonly PublishedResult[] = [
  { id: 'O-L12', what: 'FLE decides 200 ms after a quorum agrees' },
  { id: 'C-Z1', what: 'how votes are ranked' },
  { id: 'C-Z2', what: 'votes from servers that have left the election' },
  { id: 'C-Z3', what: 'the election round never decreases' },
  { id: 'C-Z4', what: 'a lost notification' },
  { id: 'C-Z5', what: 'rejoining the ensemble and starting a new epoch' },
  {
    id: 'C-Z6',
    what: 'servers with zero weight',
    left: 'Weights and groups are not modeled, so a quorum is always a simple majority.',
  },
];
