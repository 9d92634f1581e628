/** Finds the endings of the shown run's election, in slices of time. */
import { useCallback, useEffect } from 'react';
import { findEndings } from './findEndings';
import { findElection } from '../../../narration/outcomes/findElection';
import { finishInTimeSlices } from '../../lib/timeSlicing';
import { useAsyncValue } from '../../lib/useAsyncValue';
import { useApp, useSessionTick } from '../../state/context/appContext';
import type { Sweep } from './endingsStore';
import { endingsStore, findChoice } from './endingsStore';

/** Coming back to the original run must not replace the rows, one of which has the focus. */
let latest: { readonly key: string; readonly sweep: Sweep | 'none' } | undefined;

/** Returns null while it computes. */
export function useSweep(): Sweep | 'none' | null {
  const { session } = useApp();
  useSessionTick();
  const chosen = findChoice(session)?.sweep;
  const key = chosen
    ? null
    : JSON.stringify([session.toScenario(), findElection(session, session.playhead).from.event]);
  const compute = useCallback(
    async (isWanted: () => boolean) => {
      if (key === null || key === latest?.key) return null;
      const [whole, position] = [session.toScenario(), session.playhead];
      const work = findEndings(whole, session.algorithm, position);
      const endings = await finishInTimeSlices(work, isWanted);
      if (isWanted()) latest = { key, sweep: endings ? { ...endings, whole, position } : 'none' };
      return key;
    },
    [session, key],
  );
  useAsyncValue(compute);
  const sweep = chosen ?? (key === latest?.key ? latest.sweep : null);
  useEffect(() => {
    endingsStore.setState({ listed: sweep === 'none' ? null : sweep });
    return () => endingsStore.setState({ listed: null });
  }, [sweep]);
  return sweep;
}
