/** The scenario library as data, so that listing and searching it loads no algorithm. */
import {
  algorithmEntries,
  getEntryById,
  getEntryOf,
} from '../../../scenario/library/algorithmEntries';
import { getLibraryListing } from '../../../scenario/library/loadLibraryListings';
import type { ScenarioLibraryEntry } from '../../../scenario/library/scenarioLibrary';
import { loadScenarioLibrary } from '../../../scenario/library/scenarioLibrary';
import type { LibraryListing, Scenario } from '../../../scenario/types';
import { workloadRegistry } from '../../../workloads/registry';

/** The algorithm entry or workload that a scenario demonstrates. */
interface Owner {
  readonly id: string;
  readonly name: string;
}

export interface ExampleScenario extends Omit<ScenarioLibraryEntry, 'load'> {
  readonly owner: Owner;
  /** Already validated. */
  readonly scenario: Scenario;
}

const owners: readonly Owner[] = [
  ...algorithmEntries.map(({ id, name }) => ({ id, name })),
  ...workloadRegistry.map(({ kind, name }) => ({ id: kind, name })),
];

function toExample(entry: ScenarioLibraryEntry): ExampleScenario {
  const { load: _, ...description } = entry;
  const loaded = entry.load();
  if (!loaded.ok) throw new Error(`${entry.id} is invalid: ${JSON.stringify(loaded.problems)}`);
  const { scenario } = loaded.value;
  const [folder] = entry.id.split('/');
  const ownerId = folder === scenario.algorithm ? getEntryOf(scenario).id : folder;
  const owner = owners.find(({ id }) => id === ownerId)!;
  return { ...description, owner, scenario };
}

export const exampleScenarios: readonly ExampleScenario[] = (await loadScenarioLibrary()).map(
  toExample,
);

/** By the ID of an algorithm entry or workload. */
export const libraryListings: { readonly [owner: string]: LibraryListing } = Object.fromEntries(
  owners.map(({ id }) => [id, getLibraryListing(getEntryById(id).algorithm)]),
);
