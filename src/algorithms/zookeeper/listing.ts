/** How the library lists the ZooKeeper recipe: the names that find it, and its essential scenarios. */
import type { LibraryListing } from '../../scenario/types';

export const listing: LibraryListing = {
  names: ['ZK', 'Apache', 'Curator', 'recipe', 'Hunt'],
  essentials: ['herd'],
};
