/** Raft's entry in the scenario library: extra search terms, and the scenarios to show first. */
import type { LibraryListing } from '../../scenario/types';

export const listing: LibraryListing = {
  names: ['Ongaro', 'Ousterhout'],
  essentials: ['leader-crashes', 'split-vote', 'old-leader', 'majority-lost', 'returning-pre-vote'],
};
