/** Makes playback wait before it replaces a caption that has only just appeared. */
import { getPlaybackCaption } from '../../../narration/playbackCaption';
import type { Session } from '../../../session/types';
import type { PlayerStore } from '../stores/playerStore';

const MIN_CAPTION_MS = 1500;

export interface ShortCaptionGuard {
  /** Call before playback advances. `isActive` is false while the caption needs no guard. */
  observe(elapsedMs: number, isActive: boolean): void;
  /** If the advance would cut the caption short, undoes it, starts a wait and returns true. */
  waitIfCutShort(isMainStepNext: boolean): boolean;
}

export function createShortCaptionGuard(session: Session, player: PlayerStore): ShortCaptionGuard {
  let shownKey: string | null = null;
  let remainingMs = 0;
  let lastUpdate = '';
  let before = { ...session.playhead };
  // A countdown or a count may change within one caption.
  const getKey = (): string => getPlaybackCaption(session, session.playhead.us, 'auto').phrase.key;
  return {
    observe(elapsedMs, isActive) {
      before = { ...session.playhead };
      remainingMs -= elapsedMs;
      // The page updates its caption on ticks, not on every frame.
      const update =
        isActive && before.event > 0 ? `${player.getState().tick} ${session.revision}` : '';
      if (update === lastUpdate) return;
      lastUpdate = update;
      const key = update === '' ? null : getKey();
      if (key !== shownKey) remainingMs = key === null ? 0 : MIN_CAPTION_MS;
      shownKey = key;
    },
    waitIfCutShort(isMainStepNext) {
      if (remainingMs <= 0 || (!isMainStepNext && getKey() === shownKey)) return false;
      session.seekUs(before.us);
      if (session.playhead.event !== before.event) session.seekEvent(before.event);
      player.setState({ readingPause: { ms: remainingMs } });
      remainingMs = 0;
      return true;
    },
  };
}
