/** The part of a run that is animated or written down: the loop, else what is worth seeing. */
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
  /** How long it takes to be played, wall seconds. */
  readonly seconds: number;
}

/** The loop, or what is worth seeing around the playhead. */
export function usePart(): Part {
  const { session, stores } = useApp();
  const loop = useStore(stores.time, (state) => state.loop);
  const pace = useStore(stores.player, (state) => state.pace);
  return useMemo(() => {
    void loop;
    const marked = wholeLoop(stores.time);
    const { fromUs, toUs } = marked ?? usualRange(session);
    return lookAhead(session, toUs, () => {
      // A run may end before.
      const range = { fromUs, toUs: Math.min(toUs, session.frontier.us) };
      return { ...range, isLoop: marked !== null, seconds: secondsOf(session, { ...range, pace }) };
    });
  }, [loop, pace, session, stores]);
}
