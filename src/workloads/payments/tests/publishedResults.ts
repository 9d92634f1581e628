/** Published fencing cases that the tests reproduce. */
import type { PublishedResult } from '../../../tests/published-results/allPublishedResults';

export const publishedResults: readonly PublishedResult[] = [
  {
    id: 'C-F1',
    what: 'a leader that pauses between its check and its write causes a duplicate effect',
  },
  {
    id: 'C-F2',
    what: 'which requests a resource rejects when it remembers the highest token',
  },
  { id: 'C-F3', what: 'which safeguards prevent a double charge' },
];
