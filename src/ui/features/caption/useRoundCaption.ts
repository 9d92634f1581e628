/** Loads the code that summarizes rounds, which only runs under textbook timing need. */
import { useEffect, useState } from 'react';
import { hasRounds } from '../../../narration/rounds/rounds';
import type { getRoundCaption } from '../../../narration/rounds/roundSummary';
import type { RunView } from '../../../session/types';
import { useThrowToBoundary } from '../../components/ErrorBoundary';

/** Returns null while the code is loading, and for a run without rounds. */
export function useRoundCaption(run: RunView): typeof getRoundCaption | null {
  const [loaded, setLoaded] = useState<typeof getRoundCaption | null>(null);
  const fail = useThrowToBoundary();
  const isNeeded = hasRounds(run);
  useEffect(() => {
    if (!isNeeded) return;
    import('../../../narration/rounds/roundSummary').then(
      (module) => setLoaded(() => module.getRoundCaption),
      fail,
    );
  }, [isNeeded, fail]);
  return isNeeded ? loaded : null;
}
