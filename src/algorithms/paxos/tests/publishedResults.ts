/** Published results and test cases for Paxos that the tests reproduce. */
import type { PublishedResult } from '../../../tests/published-results/allPublishedResults';

export const publishedResults: readonly PublishedResult[] = [
  { id: 'O-P1', what: 'an uncontested decree takes four message delays' },
  { id: 'O-P2', what: 'with a stable leader, a value is chosen after one message delay' },
  { id: 'O-P3', what: 'a decree takes 4n messages, or 4(⌊n/2⌋ + 1) if only a quorum is contacted' },
  { id: 'O-P7', what: 'at most 75 messages per command over 500 commands' },
  {
    id: 'O-P8',
    what: 'a PaxosLease lease is acquired after four message delays and is usable for T - 2d',
  },
  { id: 'O-P11', what: 'starting the proposer’s timer too late allows two holders' },
  { id: 'O-P12', what: 'a lease protocol without a prepare phase can block' },
  { id: 'O-P13', what: 'the constants used by Keyspace' },
  { id: 'C-P1', what: 'progress in a majority partition but not in a minority' },
  { id: 'C-P3', what: 'a single server, and runs with message loss' },
  {
    id: 'C-V1',
    what: 'the view service',
    left: 'The view service is a primary-backup protocol, not a Paxos variant.',
  },
];
