/** Published results and test cases for Consul that the tests reproduce. */
import type { PublishedResult } from '../../../tests/published-results/allPublishedResults';

export const publishedResults: readonly PublishedResult[] = [
  {
    id: 'O-L21',
    what: 'Consul: a session lasts for twice its TTL and is followed by the lock-delay',
  },
  { id: 'O-L23', what: 'Consul: there is no lock-delay after a release' },
  { id: 'O-L24', what: 'Consul: the conditions under which the LockIndex changes' },
  { id: 'C-K7', what: 'Consul: a key is locked and unlocked' },
  { id: 'C-K8', what: 'Consul: a session that held the lock is destroyed' },
  { id: 'C-K9', what: 'Consul: only renewed sessions survive' },
];
