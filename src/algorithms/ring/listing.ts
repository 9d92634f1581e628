/** How the library lists the ring algorithms: the names that find it, and its essential scenarios. */
import type { LibraryListing } from '../../scenario/types';

export const listing: LibraryListing = {
  names: [],
  variantNames: {
    'chang-roberts': ['LCR', 'Coulouris'],
    passive: ['Merz'],
    list: ['Le Lann', 'LeLann', 'Tanenbaum'],
    'hirschberg-sinclair': ['HS', 'bidirectional'],
    peterson: ['Dolev', 'Klawe', 'Rodeh', 'DKR'],
  },
  essentials: ['typical', 'worst', 'hirschberg-sinclair'],
};
