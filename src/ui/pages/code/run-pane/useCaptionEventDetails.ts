/** Returns the details of the event that the caption describes. During playback, it may lag behind the playhead. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import type { Step } from '../../../../engine/protocol';
import { useApp, useSessionTick } from '../../../state/context/appContext';
import { getCurrentCaption } from '../../../../narration/captions/currentCaption';

export function useCaptionEventDetails(): Step | null {
  const { session, stores } = useApp();
  const playing = useStore(stores.player, (state) => state.playing);
  const pace = useStore(stores.player, (state) => state.pace);
  const held = useStore(stores.player, (state) => state.held);
  const keyEvent = playing ? (getCurrentCaption(session, playing, pace)?.keyEvent ?? null) : null;
  const captioned = playing && held?.revision === session.revision ? held.event : keyEvent?.until;
  const event = captioned ?? session.playhead.event;
  const tick = useSessionTick();
  const { revision } = session;
  return useMemo(() => {
    // The session is mutable, so these dependencies signal when it may have changed.
    void tick;
    void revision;
    return event === 0 ? null : session.step(event - 1);
  }, [session, event, revision, tick]);
}
