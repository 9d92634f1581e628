/** How the library lists etcd: the names that find it, and its essential scenarios. */
import type { LibraryListing } from '../../scenario/types';

export const listing: LibraryListing = {
  names: ['CoreOS', 'clientv3'],
  essentials: ['typical'],
};
