/** The built-in scenarios of all Paxos variants. */
import type { ScenarioPreset } from '../../engine/protocol';
import { paxosLeaseScenarios } from './scenarios/paxosLease';
import { multiPaxosScenarios } from './scenarios/multiPaxos';
import { singleDecreeScenarios } from './scenarios/singleDecree';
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

export { scenarioTexts } from './presentation/scenarioTexts';

export const scenarios: readonly ScenarioPreset[] = [
  ...singleDecreeScenarios,
  ...multiPaxosScenarios,
  ...paxosLeaseScenarios,
];
