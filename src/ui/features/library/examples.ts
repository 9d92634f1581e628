/** Loads the built-in scenarios and their descriptions for the library and the command palette. */
import { useEffect, useState } from 'react';
import { registry } from '../../../algorithms/registry';
import type { LibraryEntry } from '../../../scenario/library';
import { libraryOf, workloadShelves } from '../../../scenario/library';
import type { Scenario } from '../../../scenario/types';
import { pageStore } from '../../state/stores/pageStore';
import type { App } from '../../state/context/app';
import { leaveSheet } from '../../state/actions/leaveSheet';

export interface Example extends Pick<
  LibraryEntry,
  'id' | 'question' | 'level' | 'load' | 'point' | 'title' | 'watch'
> {
  /** The algorithm or workload that the scenario demonstrates. */
  readonly shelf: { readonly id: string; readonly name: string };
}

async function loadExamples(): Promise<readonly Example[]> {
  const [algorithms, above] = await Promise.all([
    Promise.all(registry.map(({ load }) => load())),
    workloadShelves(),
  ]);
  const shelves = [
    ...algorithms.map(({ algorithm }, index) => {
      const { id, name } = registry[index]!;
      return { id, name, entries: libraryOf(algorithm) };
    }),
    ...above.map(({ kind, ...shelf }) => ({ ...shelf, id: kind })),
  ];
  return shelves.flatMap(({ id, name, entries }) =>
    entries.map((entry) => ({ ...entry, shelf: { id, name } })),
  );
}

let loading: Promise<readonly Example[]> | null = null;

/**
 * Returns all built-in scenarios, or null while they load. They are loaded once, with a retry after
 * a failure.
 */
export function useExamples(): readonly Example[] | 'failed' | null {
  const [found, setFound] = useState<readonly Example[] | 'failed' | null>(null);
  useEffect(() => {
    let isHere = true;
    loading ??= loadExamples();
    loading.then(
      (all) => isHere && setFound(all),
      () => {
        loading = null;
        if (isHere) setFound('failed');
      },
    );
    return () => {
      isHere = false;
    };
  }, []);
  return found;
}

/**
 * Opens a built-in scenario with its title and description embedded, so that share links include
 * them.
 */
export function openExample({ ways }: App, { load, title, watch }: Example): void {
  const loaded = load();
  leaveSheet();
  if (loaded.ok) {
    const { scenario } = loaded.value;
    const about = [watch, scenario.about].filter(Boolean).join('\n\n');
    const told: Scenario = { ...scenario, name: scenario.name ?? title, about };
    void ways.openScenario(told, 'start');
  } else pageStore.setState({ trouble: { from: 'file', problems: loaded.problems } });
}
