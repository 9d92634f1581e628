/**
 * One event in full, for panels, renewed with the tick: the last one that the picture has shown, or the one that the
 * caption speaks of. While the run plays these are not the same.
 */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import type { Step } from '../../../engine/protocol';
import { useApp, useTick } from '../../state/context/app';
import { captionNow } from '../../../narration/spoken';

/** What the caption speaks of. */
export function useToldStep(): Step | null {
  const { session, stores } = useApp();
  const playing = useStore(stores.player, (state) => state.playing);
  const pace = useStore(stores.player, (state) => state.pace);
  const beat = playing ? (captionNow(session, playing, pace)?.beat ?? null) : null;
  return useEvent(beat?.until ?? session.playhead.event);
}

export function useStep(): Step | null {
  const { session } = useApp();
  return useEvent(session.playhead.event);
}

/** The last of so many events; null before the first. */
function useEvent(event: number): Step | null {
  const { session } = useApp();
  const tick = useTick();
  const { revision } = session;
  return useMemo(() => {
    // The run itself is read; these say when it may have changed.
    void tick;
    void revision;
    return event === 0 ? null : session.step(event - 1);
  }, [session, event, revision, tick]);
}
