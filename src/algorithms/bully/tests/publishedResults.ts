/** Published results for the Bully algorithm that the tests reproduce. */
import type { PublishedResult } from '../../../tests/published-results/allPublishedResults';

export const publishedResults: readonly PublishedResult[] = [
  { id: 'O-B1', what: 'ELECTION messages: m(m + 1)/2' },
  { id: 'O-B2', what: 'OK messages: m(m - 1)/2' },
  { id: 'O-B3', what: 'COORDINATOR messages: n - 2' },
  { id: 'O-B5', what: 'best case with the shortcut: n - 2 messages and one message delay' },
  { id: 'O-B6', what: 'worst case: n² - n - 1 messages' },
  {
    id: 'O-B9',
    what: 'restart of the highest node: n - 1 COORDINATOR messages and no ELECTION messages',
  },
  { id: 'O-B10', what: 'election time does not depend on n' },
  { id: 'O-B12', what: 'a partition causes a permanent split brain' },
];
