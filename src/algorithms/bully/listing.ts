/** How the library lists Bully: the names that find it, and its essential scenarios. */
import type { LibraryListing } from '../../scenario/types';

export const listing: LibraryListing = {
  names: ['Garcia-Molina'],
  variantNames: {
    textbook: ['Coulouris', 'Tanenbaum'],
  },
  essentials: ['leader-crashes', 'lowest-notices', 'two-leaders'],
};
