/**
 * Hooks that return the full details of the last event before the playhead, or of the event that
 * the caption describes. These events differ during playback.
 */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import type { Step } from '../../../engine/protocol';
import { useApp, useSessionTick } from '../../state/context/appContext';
import { getCurrentCaption } from '../../../narration/currentCaption';

export function useCaptionEventDetails(): Step | null {
  const { session, stores } = useApp();
  const playing = useStore(stores.player, (state) => state.playing);
  const pace = useStore(stores.player, (state) => state.pace);
  const keyEvent = playing ? (getCurrentCaption(session, playing, pace)?.keyEvent ?? null) : null;
  return useStepBefore(keyEvent?.until ?? session.playhead.event);
}

export function usePlayheadEventDetails(): Step | null {
  const { session } = useApp();
  return useStepBefore(session.playhead.event);
}

/** Returns the details of the event just before position `event`, or null if `event` is 0. */
function useStepBefore(event: number): Step | null {
  const { session } = useApp();
  const tick = useSessionTick();
  const { revision } = session;
  return useMemo(() => {
    // The session is mutable, so these dependencies signal when it may have changed.
    void tick;
    void revision;
    return event === 0 ? null : session.step(event - 1);
  }, [session, event, revision, tick]);
}
