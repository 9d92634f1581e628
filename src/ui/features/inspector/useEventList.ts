/**
 * Provides the open run's filtered event list, scanned in time slices so that the page stays
 * responsive.
 */
import { useEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useApp, useTick } from '../../state/context/app';
import { EventWords } from './eventWords';
import type { EventFilter } from './eventList';
import { EventList } from './eventList';

/**
 * Wall-clock budget per slice. The first slice runs during render and usually covers a short run.
 */
const SLICE_MS = 8;
/** Minimum time between renders while the scan is in progress. */
const RENEW_MS = 120;

export interface Looked {
  readonly list: EventList;
  readonly words: EventWords;
  /** True once the whole run has been scanned. */
  readonly done: boolean;
}

function budget(ms: number): () => boolean {
  const end = performance.now() + ms;
  return () => performance.now() < end;
}

export function useEventList(filter: EventFilter): Looked {
  const { t } = useTranslation();
  const { session, stores } = useApp();
  const opened = useStore(stores.player, (state) => state.opened);
  useTick();
  const [, renew] = useState(0);
  const { revision, trace } = session;
  const made = useMemo(() => {
    // Opening another run or forking this one requires a new list.
    void opened;
    void revision;
    const words = new EventWords(session, t);
    return { words, list: new EventList(trace, filter, words) };
  }, [session, trace, filter, t, opened, revision]);
  const done = made.list.look(budget(SLICE_MS));
  useEffect(() => {
    if (done) return undefined;
    let timer = 0;
    let renewedAt = performance.now();
    const goOn = (): void => {
      const isDone = made.list.look(budget(SLICE_MS));
      const now = performance.now();
      if (isDone || now - renewedAt >= RENEW_MS) {
        renewedAt = now;
        renew((count) => count + 1);
      }
      if (!isDone) timer = window.setTimeout(goOn);
    };
    timer = window.setTimeout(goOn);
    return () => window.clearTimeout(timer);
  }, [made, done]);
  return { ...made, done };
}
