/**
 * Provides the open run's filtered event list, scanned in time slices so that the page stays
 * responsive.
 */
import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useApp, useSessionTick } from '../../../state/context/appContext';
import { EventLabels } from './eventLabels';
import type { EventFilter } from './filteredEventList';
import { FilteredEventList } from './filteredEventList';
import { useTimeSlicedScan } from '../../../lib/useTimeSlicedScan';

export interface FilteredEvents {
  readonly list: FilteredEventList;
  readonly words: EventLabels;
  /** True once the whole run has been scanned. */
  readonly done: boolean;
}

export function useEventList(filter: EventFilter): FilteredEvents {
  const { t } = useTranslation();
  const { session, stores } = useApp();
  const opened = useStore(stores.player, (state) => state.opened);
  useSessionTick();
  const { revision, trace } = session;
  const filtered = useMemo(() => {
    // Rebuild the event list when another run is opened or a new command changes this run's
    // history.
    void opened;
    void revision;
    const labels = new EventLabels(session, t);
    return { words: labels, list: new FilteredEventList(trace, filter, labels) };
  }, [session, trace, filter, t, opened, revision]);
  return { ...filtered, done: useTimeSlicedScan(filtered.list) };
}
