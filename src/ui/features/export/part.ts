/** The time range of a run to export as an animation or event log. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import type { Range } from '../../../export/events';
import { usualRange } from '../../../export/events';
import { useApp } from '../../state/context/app';
import { wholeLoop } from '../../state/stores/timeStore';
import { lookAhead } from './ahead';
import { secondsOf } from './frames';

export interface Part extends Range {
  readonly isLoop: boolean;
  /** Playback duration in wall-clock seconds. */
  readonly seconds: number;
}

/** Returns the marked loop, or else a default range around the playhead. */
export function usePart(): Part {
  const { session, stores } = useApp();
  const loop = useStore(stores.time, (state) => state.loop);
  const pace = useStore(stores.player, (state) => state.pace);
  return useMemo(() => {
    void loop;
    const marked = wholeLoop(stores.time);
    const { fromUs, toUs } = marked ?? usualRange(session);
    return lookAhead(session, toUs, () => {
      // The run may end before the range does.
      const range = { fromUs, toUs: Math.min(toUs, session.frontier.us) };
      return { ...range, isLoop: marked !== null, seconds: secondsOf(session, { ...range, pace }) };
    });
  }, [loop, pace, session, stores]);
}
