/**
 * The ring algorithms' entry in the scenario library: extra search terms, and the scenarios to show
 * first.
 */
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
  essentials: ['all-initiators', 'descending', 'doubling-probes'],
};
