/**
 * The ring algorithms' entry in the scenario library: extra search terms, and the scenarios to show
 * first.
 */
import type { LibraryListing } from '../../scenario/types';

export const listing: LibraryListing = {
  names: [],
  variantNames: {
    'chang-roberts': ['LCR'],
    passive: ['Merz'],
    list: ['Le Lann', 'LeLann'],
    'hirschberg-sinclair': ['HS', 'bidirectional'],
    peterson: ['Dolev', 'Klawe', 'Rodeh', 'DKR'],
  },
  variantBooks: { 'chang-roberts': ['Coulouris'], list: ['Tanenbaum'] },
  essentials: ['all-initiators', 'descending', 'doubling-probes'],
};
