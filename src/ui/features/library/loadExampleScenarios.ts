/** Loads the built-in scenarios and their descriptions for the library and the command palette. */
import { useEffect, useState } from 'react';
import { algorithmRegistry } from '../../../algorithms/registry';
import type { Citation } from '../../../engine/protocol';
import type { ScenarioLibraryEntry } from '../../../scenario/scenarioLibrary';
import {
  getAlgorithmLibraryEntries,
  loadWorkloadCatalogs,
} from '../../../scenario/scenarioLibrary';
import type { Scenario } from '../../../scenario/types';
import { pageStore } from '../../state/stores/globalUiStore';
import type { App } from '../../state/context/appContext';
import { closeDialogAndFocusCaption } from '../../state/actions/closeDialog';

export interface ExampleScenario extends ScenarioLibraryEntry {
  /** The algorithm or workload that the scenario demonstrates. */
  readonly owner: { readonly id: string; readonly name: string };
}

export async function loadExampleScenarios(): Promise<readonly ExampleScenario[]> {
  const [algorithms, workloads] = await Promise.all([
    Promise.all(algorithmRegistry.map(({ load }) => load())),
    loadWorkloadCatalogs(),
  ]);
  const catalogs = [
    ...algorithms.map(({ algorithm }, index) => {
      const { id, name } = algorithmRegistry[index]!;
      return { id, name, entries: getAlgorithmLibraryEntries(algorithm) };
    }),
    ...workloads.map(({ kind, ...catalog }) => ({ ...catalog, id: kind })),
  ];
  return catalogs.flatMap(({ id, name, entries }) =>
    entries.map((entry) => ({ ...entry, owner: { id, name } })),
  );
}

let loading: Promise<readonly ExampleScenario[]> | null = null;

/**
 * Returns all built-in scenarios, or null while they load. They are loaded once, with a retry after
 * a failure.
 */
export function useExampleScenarios(): readonly ExampleScenario[] | 'failed' | null {
  const [found, setFound] = useState<readonly ExampleScenario[] | 'failed' | null>(null);
  useEffect(() => {
    let isMounted = true;
    loading ??= loadExampleScenarios();
    loading.then(
      (all) => isMounted && setFound(all),
      () => {
        loading = null;
        if (isMounted) setFound('failed');
      },
    );
    return () => {
      isMounted = false;
    };
  }, []);
  return found;
}

function formatCitation({ author, work, section }: Citation): string {
  return `${author}, ${work}, ${section}`;
}

/**
 * Opens a built-in scenario with its title, description and source embedded, so that share links
 * include them.
 */
export function openExampleScenario(
  { runAccess }: App,
  { load, title, watch, citation }: ExampleScenario,
): void {
  const loaded = load();
  closeDialogAndFocusCaption();
  if (loaded.ok) {
    const { scenario } = loaded.value;
    const source = citation && `Source: ${formatCitation(citation)}.`;
    const about = [watch, scenario.about, source].filter(Boolean).join('\n\n');
    const described: Scenario = { ...scenario, name: scenario.name ?? title, about };
    // The Overview has an exercise's question and its answer.
    const showsOverview = citation && !pageStore.getState().present;
    void runAccess.openScenario(described, 'start', showsOverview ? { panel: 'overview' } : {});
  } else pageStore.setState({ loadError: { from: 'file', problems: loaded.problems } });
}
