/** How the library lists Paxos: the names that find it, and its essential scenarios. */
import type { LibraryListing } from '../../scenario/types';

export const listing: LibraryListing = {
  names: ['Lamport'],
  variantNames: {
    single: ['single-decree', 'Synod', 'basic Paxos'],
    multi: ['MultiPaxos'],
    lease: ['PaxosLease', 'Trencseni', 'Gazso', 'Reinhardt', 'Keyspace'],
  },
  essentials: ['duel', 'multi-typical'],
};
