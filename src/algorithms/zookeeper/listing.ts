/**
 * The ZooKeeper recipe's entry in the scenario library: its search keywords and its most important
 * scenarios.
 */
import type { LibraryListing } from '../../scenario/types';

export const listing: LibraryListing = {
  names: ['ZK', 'Apache', 'Curator', 'recipe', 'Hunt'],
  essentials: ['herd'],
};
