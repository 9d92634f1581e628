/** How the library lists Raft: the names that find it, and its essential scenarios. */
import type { LibraryListing } from '../../scenario/types';

export const listing: LibraryListing = {
  names: ['Ongaro', 'Ousterhout'],
  essentials: ['leader-crashes', 'split-vote', 'old-leader', 'majority-lost', 'returning-pre-vote'],
};
