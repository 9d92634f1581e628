/** Published results for Chubby and leases that the tests reproduce. */
import type { PublishedResult } from '../../../tests/published-results/allPublishedResults';

export const publishedResults: readonly PublishedResult[] = [
  { id: 'O-L1', what: 'lease safety condition: T_h (1 + ρ) ≤ T_g (1 - ρ)' },
  { id: 'O-L2', what: 'the numbers published for Chubby' },
  { id: 'O-L4', what: 'a session in jeopardy either becomes safe or expires' },
];
