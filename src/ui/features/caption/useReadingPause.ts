/** In lessons and presentation mode, makes playback wait while a key event's caption is read. */
import { useLayoutEffect, useRef } from 'react';
import { useStore } from 'zustand';
import type { KeyEvent } from '../../../narration/key-events/keyEvent';
import {
  getReadingTimeMs,
  shouldWaitForCaption,
} from '../../../narration/pacing/captionReadingTime';
import { useApp } from '../../state/context/appContext';
import { pageStore } from '../../state/stores/globalUiStore';
import type { CaptionContent } from './readCaption';

/** Returns the length of the current wait in ms, or 0 if playback is not waiting. */
export function useReadingPause({ text, keyEvent }: CaptionContent, isEnabled: boolean): number {
  const { session, stores } = useApp();
  const previous = useRef<KeyEvent | null>(null);
  const opened = useStore(stores.player, (state) => state.opened);
  const playing = useStore(stores.player, (state) => state.playing);
  /**
   * The event count when playback started. Playback does not wait for the captions of earlier
   * events.
   */
  const startEvent = useRef(0);
  useLayoutEffect(() => {
    previous.current = null;
    startEvent.current = session.playhead.event;
  }, [session, opened, playing]);
  // Use a layout effect, which runs before the next frame moves the playhead past the event that
  // the caption describes.
  useLayoutEffect(() => {
    if (!isEnabled || keyEvent === null || keyEvent.until <= startEvent.current) return;
    const [{ present }, { active }] = [pageStore.getState(), stores.lesson.getState()];
    if (!present && active === null) return;
    const { pace } = stores.player.getState();
    const isSpeedChosenByUser = pace !== 'auto' && pace !== session.scenario.view?.pace;
    if (isSpeedChosenByUser || !shouldWaitForCaption(keyEvent, previous.current)) return;
    previous.current = keyEvent;
    // A student who has answered is waiting for the result, and gets an explanation afterward.
    const ms = getReadingTimeMs(text, !present && active?.response ? 'silent' : 'aloud');
    stores.player.setState({ readingPause: { ms } });
  }, [session, stores, isEnabled, keyEvent, text]);
  return useStore(stores.player, ({ readingPause }) => readingPause?.ms ?? 0);
}
