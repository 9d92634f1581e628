/** How the library lists Chubby: the names that find it, and its essential scenarios. */
import type { LibraryListing } from '../../scenario/types';

export const listing: LibraryListing = {
  names: ['Burrows', 'Google'],
  essentials: ['typical'],
};
