/** Makes playback wait before it replaces a caption that has only just appeared. */
import { getSkimmingTimeMs } from '../../../narration/pacing/captionReadingTime';
import { KEY_EVENT_KINDS } from '../../../narration/key-events/keyEvent';
import type { PlaybackCaption } from '../../../narration/captions/playbackCaption';
import { getPlaybackCaption } from '../../../narration/captions/playbackCaption';
import { findWhyRunIsStuck } from '../../../narration/cluster-status/stuckClusterDetection';
import type { Session } from '../../../session/types';
import type { PlayerStore } from '../stores/playerStore';

const MIN_CAPTION_MS = 1500;

/** A count, or the node that makes one of many attempts, may change within one caption. */
const identify = ({ phrase, keyEvent }: PlaybackCaption): string =>
  keyEvent === null || KEY_EVENT_KINDS[keyEvent.kind].isFrequent
    ? phrase.key
    : `${phrase.key} ${keyEvent.event}`;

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
  /** The captions that have had their reading time. A node may retry forever, so each gets it once. */
  const read = new Set<string>();
  let revision = session.revision;
  const getCaption = (): PlaybackCaption =>
    getPlaybackCaption(session, session.playhead.us, 'auto');
  return {
    observe(elapsedMs, isActive) {
      before = { ...session.playhead };
      remainingMs -= elapsedMs;
      // The page updates its caption on ticks, not on every frame.
      const update =
        isActive && before.event > 0 ? `${player.getState().tick} ${session.revision}` : '';
      if (update === lastUpdate) return;
      lastUpdate = update;
      if (revision !== session.revision) read.clear();
      revision = session.revision;
      // The explanation of a stuck run hides every other caption.
      const caption = update === '' || findWhyRunIsStuck(session) ? null : getCaption();
      const key = caption && identify(caption);
      if (key === shownKey) return;
      shownKey = key;
      remainingMs = 0;
      if (caption === null || key === null) return;
      const readingMs = read.has(key) ? 0 : getSkimmingTimeMs(session, caption.phrase);
      remainingMs = Math.max(MIN_CAPTION_MS, readingMs);
      read.add(key);
    },
    waitIfCutShort(isMainStepNext) {
      if (remainingMs <= 0 || (!isMainStepNext && identify(getCaption()) === shownKey))
        return false;
      session.seekUs(before.us);
      if (session.playhead.event !== before.event) session.seekEvent(before.event);
      player.setState({ readingPause: { ms: remainingMs } });
      remainingMs = 0;
      return true;
    },
  };
}
