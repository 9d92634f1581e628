/** Bully's entry in the scenario library: extra search terms, and the scenarios to show first. */
import type { LibraryListing } from '../../scenario/types';

export const listing: LibraryListing = {
  names: ['Garcia-Molina'],
  variantBooks: {
    textbook: ['Coulouris', 'Tanenbaum'],
  },
  essentials: ['leader-crashes', 'lowest-notices', 'two-leaders'],
};
