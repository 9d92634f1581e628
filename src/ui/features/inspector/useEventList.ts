/**
 * Provides the open run's filtered event list, scanned in time slices so that the page stays
 * responsive.
 */
import { useEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useApp, useSessionTick } from '../../state/context/app';
import { EventLabels } from './eventLabels';
import type { EventFilter } from './eventList';
import { EventList } from './eventList';

/**
 * Wall-clock budget per slice. The first slice runs during render and usually covers a short run.
 */
const SLICE_MS = 8;
/** Minimum time between renders while the scan is in progress. */
const RERENDER_INTERVAL_MS = 120;

export interface FilteredEvents {
  readonly list: EventList;
  readonly words: EventLabels;
  /** True once the whole run has been scanned. */
  readonly done: boolean;
}

function createTimeBudget(ms: number): () => boolean {
  const end = performance.now() + ms;
  return () => performance.now() < end;
}

export function useEventList(filter: EventFilter): FilteredEvents {
  const { t } = useTranslation();
  const { session, stores } = useApp();
  const opened = useStore(stores.player, (state) => state.opened);
  useSessionTick();
  const [, rerender] = useState(0);
  const { revision, trace } = session;
  const filtered = useMemo(() => {
    // Opening another run or forking this one requires a new list.
    void opened;
    void revision;
    const labels = new EventLabels(session, t);
    return { words: labels, list: new EventList(trace, filter, labels) };
  }, [session, trace, filter, t, opened, revision]);
  const done = filtered.list.scan(createTimeBudget(SLICE_MS));
  useEffect(() => {
    if (done) return undefined;
    let timer = 0;
    let renderedAt = performance.now();
    const scanSlice = (): void => {
      const isDone = filtered.list.scan(createTimeBudget(SLICE_MS));
      const now = performance.now();
      if (isDone || now - renderedAt >= RERENDER_INTERVAL_MS) {
        renderedAt = now;
        rerender((count) => count + 1);
      }
      if (!isDone) timer = window.setTimeout(scanSlice);
    };
    timer = window.setTimeout(scanSlice);
    return () => window.clearTimeout(timer);
  }, [filtered, done]);
  return { ...filtered, done };
}
