/** The scenarios that come with the page, with their words: for the library and the palette. */
import { useEffect, useState } from 'react';
import { registry } from '../../../algorithms/registry';
import type { LibraryEntry } from '../../../scenario/library';
import { libraryOf, workloadShelves } from '../../../scenario/library';
import type { Scenario } from '../../../scenario/types';
import { pageStore } from '../../state/stores/pageStore';
import type { App } from '../../state/context/app';
import { leaveSheet } from '../../state/actions/leaveSheet';

/** One scenario in words. */
export interface Example extends Pick<
  LibraryEntry,
  'id' | 'question' | 'level' | 'load' | 'point' | 'title' | 'watch'
> {
  /** The algorithm or workload that it shows. */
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

/** All of them; null while they load. They are loaded once, and again if that failed. */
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

/** Opens one, with its name and what to watch, so that whoever gets its link reads them too. */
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
