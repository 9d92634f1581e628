/** The published numbers and test cases that Kubernetes leader election is checked against. */
import type { PublishedResult } from '../../../tests/published-results/allPublishedResults';

export const publishedResults: readonly PublishedResult[] = [
  {
    id: 'O-L25',
    what: 'Kubernetes: the default timeouts of 15, 10 and 2 s, and the bounds they imply',
  },
  { id: 'C-K10', what: 'Kubernetes: how a candidate interprets the Lease object' },
];
