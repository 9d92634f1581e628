/** Published results and test cases for the ZooKeeper recipe. */
import type { PublishedResult } from '../../../tests/published-results/allPublishedResults';

export const publishedResults: readonly PublishedResult[] = [
  { id: 'O-L5', what: 'ZooKeeper limits session timeouts to between 2 and 20 ticks' },
  { id: 'O-L6', what: 'the time at which a ZooKeeper session expires' },
  {
    id: 'O-L7',
    what: 'a ZooKeeper client pings after 1/3 of the session timeout and disconnects after 2/3',
  },
  {
    id: 'O-L9',
    what: 'the herd effect: n - 1 notifications instead of one per failover, and n(n - 1)/2 instead of n - 1 in total',
  },
  { id: 'O-L10', what: 'a crash in the middle of the queue causes one notification' },
  { id: 'O-L11', what: 'candidates become the leader in sequence number order' },
  { id: 'C-Z7', what: 'each candidate watches the correct znode' },
  { id: 'C-Z10', what: 'ZooKeeper stops and restarts' },
  { id: 'C-Z11', what: 'leadership rotates through the candidates' },
  { id: 'C-Z12', what: 'failover after a session is killed' },
];
