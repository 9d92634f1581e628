/** The time range of a run to export as an animation or event log. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import type { ExportTimeRange } from '../../../export/eventLogExport';
import { getDefaultExportTimeRange } from '../../../export/eventLogExport';
import { hasRounds } from '../../../narration/rounds/rounds';
import { useApp } from '../../state/context/appContext';
import { getPlaybackLoopRange } from '../../state/stores/timeNavigationStore';
import { withRunComputedTo } from './withRunComputedTo';
import { estimateAnimationSeconds } from './animationFrames';

export interface ExportRange extends ExportTimeRange {
  readonly isLoop: boolean;
  /** Playback duration in wall-clock seconds. */
  readonly seconds: number;
}

/**
 * Returns the time range to export: the playback loop if one is set, otherwise a default range
 * around the playhead.
 */
export function useExportRange(): ExportRange {
  const { session, stores } = useApp();
  const loop = useStore(stores.time, (state) => state.loop);
  const pace = useStore(stores.player, (state) => state.pace);
  return useMemo(() => {
    void loop;
    const marked = getPlaybackLoopRange(stores.time);
    const { fromUs, toUs } = marked ?? getDefaultExportTimeRange(session);
    return withRunComputedTo(session, toUs, () => {
      // The run may end before the range does.
      const { ended, frontier, trace } = session;
      const isOver = marked === null && hasRounds(session) && ended !== null && trace.length > 0;
      const endUs = isOver ? Math.max(fromUs, trace.timeUs(trace.length - 1)) : frontier.us;
      const range = { fromUs, toUs: Math.min(toUs, endUs) };
      return {
        ...range,
        isLoop: marked !== null,
        seconds: estimateAnimationSeconds(session, { ...range, pace }),
      };
    });
  }, [loop, pace, session, stores]);
}
