/** Paxos's entry in the scenario library: extra search terms, and the scenarios to show first. */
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
