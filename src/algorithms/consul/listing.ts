/** How the library lists Consul: the names that find it, and its essential scenarios. */
import type { LibraryListing } from '../../scenario/types';

export const listing: LibraryListing = {
  names: ['HashiCorp'],
};
