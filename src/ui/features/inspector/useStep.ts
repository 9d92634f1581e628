/**
 * Hooks that return an event's full details: the last event before the playhead, or the one that
 * the caption describes. The two differ during playback.
 */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import type { Step } from '../../../engine/protocol';
import { useApp, useTick } from '../../state/context/app';
import { captionNow } from '../../../narration/spoken';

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

/** Returns the last of the first `event` events, or null if `event` is 0. */
function useEvent(event: number): Step | null {
  const { session } = useApp();
  const tick = useTick();
  const { revision } = session;
  return useMemo(() => {
    // The session is mutable, so these dependencies signal when it may have changed.
    void tick;
    void revision;
    return event === 0 ? null : session.step(event - 1);
  }, [session, event, revision, tick]);
}
