/** How the library lists the payments workload: the names that find it, and its essential scenarios. */
import type { LibraryListing } from '../../scenario/types';

export const listing: LibraryListing = {
  names: ['Kleppmann'],
  essentials: ['twice', 'fenced-bank'],
};
