/** How the library lists ZooKeeper FLE: the names that find it, and its essential scenarios. */
import type { LibraryListing } from '../../scenario/types';

export const listing: LibraryListing = {
  names: ['ZAB', 'ZK', 'Apache', 'Junqueira', 'Reed', 'Serafini'],
  essentials: ['longest-log'],
};
