/** Published results and test cases for etcd that the tests reproduce. */
import type { PublishedResult } from '../../../tests/published-results/allPublishedResults';

export const publishedResults: readonly PublishedResult[] = [
  { id: 'O-L16', what: 'etcd: no lease is shorter than 1.5 election timeouts' },
  { id: 'O-L17', what: 'etcd: a lease is revoked within 500 ms of expiring, and never earlier' },
  { id: 'O-L19', what: 'etcd: only one of n waiting candidates is notified, in revision order' },
  { id: 'O-L20', what: 'etcd: the default session TTL is 60 s' },
  { id: 'C-K1', what: 'etcd: the next candidate takes over when the leader closes its session' },
  { id: 'C-K2', what: 'etcd: a candidate campaigns again with the same lease' },
  { id: 'C-K3', what: 'etcd: an unrelated key shares the election prefix' },
  {
    id: 'C-K4',
    what: 'etcd: a leader restarts and reuses its lease',
    left: 'A restarted candidate forgets its lease, like an application that creates a session without passing a lease ID.',
  },
];
