/** Keeps each caption of automatic playback up until it can have been read. It never moves the playhead. */
import { getPlaybackCaption } from '../../../narration/captions/playbackCaption';
import type { Caption } from '../../../narration/captions/runStepCaption';
import { findWhyRunIsStuck } from '../../../narration/cluster-status/stuckClusterDetection';
import { KEY_EVENT_KINDS } from '../../../narration/key-events/keyEvent';
import { getSkimmingTimeMs } from '../../../narration/pacing/captionReadingTime';
import type { Session } from '../../../session/types';
import type { PlayerStore } from '../stores/playerStore';

const MIN_CAPTION_MS = 1500;
const RECHECK_MS = 250;
const MAX_EVENTS_AHEAD = 2000;

/** A count, or the node that makes one of many attempts, may change within one caption. */
const identify = ({ phrase, keyEvent }: Caption): string =>
  keyEvent === null || KEY_EVENT_KINDS[keyEvent.kind].isFrequent
    ? phrase.key
    : `${phrase.key} ${keyEvent.event}`;

export class PlaybackCaptionTimer {
  /** The reading time that the shown caption still needs. */
  unreadMs = 0;
  private heldMs = 0;
  /** The shown caption, with the last time at which it was true. */
  private shown: Caption | null = null;
  /** A node may retry forever, so each caption gets its full reading time only once. */
  private readonly read = new Set<string>();
  private checked = { tick: -1, us: -1 };

  constructor(
    private readonly session: Session,
    private readonly player: PlayerStore,
  ) {}

  /** Shows a caption for at least `heldMs`, whatever the cluster does meanwhile. */
  hold(caption: Caption, unreadMs: number, heldMs = unreadMs): void {
    const { revision, playhead } = this.session;
    [this.shown, this.unreadMs, this.heldMs] = [caption, unreadMs, heldMs];
    if (this.player.getState().held?.caption === caption) return;
    const held = { caption, revision, event: playhead.event };
    this.player.setState(({ tick }) => ({ held, tick: tick + 1 }));
  }

  /** Keeps whatever is shown until the next `hold` or `reset`. */
  freeze(): void {
    if (this.shown !== null) this.hold(this.shown, this.unreadMs, Infinity);
  }

  reset(): void {
    [this.shown, this.unreadMs, this.heldMs] = [null, 0, 0];
    this.checked = { tick: -1, us: -1 };
    this.read.clear();
    this.release();
  }

  elapse(ms: number): void {
    this.unreadMs -= ms;
    this.heldMs -= ms;
  }

  /** Between steps, lets the caption follow the cluster as far as there is time to read it. */
  update(): void {
    const { session, checked } = this;
    const { held, tick } = this.player.getState();
    if (this.heldMs > 0 || session.playhead.event === 0) return;
    // The page updates its caption on ticks, so one that has been read needs no check in between.
    const isUnchanged = this.unreadMs <= 0 || checked.us === session.playhead.us;
    if (held === null && checked.tick === tick && isUnchanged) return;
    this.checked = { tick, us: session.playhead.us };
    // Playback may begin within an instant, whose key event is complete only after its last event.
    if (this.shown === null) session.computeTo(session.playhead.us, MAX_EVENTS_AHEAD);
    const caption = this.describePresent();
    const key = identify(caption);
    if (this.shown === null || key !== identify(this.shown)) {
      if (this.shown !== null && this.unreadMs > 0) return this.hold(this.shown, this.unreadMs);
      const readingMs = this.read.has(key) ? 0 : getSkimmingTimeMs(session, caption);
      // The explanation of a stuck run hides every other caption.
      this.unreadMs = findWhyRunIsStuck(session) ? 0 : Math.max(MIN_CAPTION_MS, readingMs);
      this.read.add(key);
    }
    this.shown = caption;
    this.release();
  }

  /** A long scheduled move has time to say what the cluster is doing, such as waiting for a lease. */
  updateWithin(leftMs: number): void {
    if (this.heldMs > 0) return;
    const caption = this.describePresent(0);
    const ms = Math.max(MIN_CAPTION_MS, getSkimmingTimeMs(this.session, caption));
    if (caption.phrase.key !== this.shown?.phrase.key && ms <= leftMs) this.hold(caption, ms);
    else this.heldMs = RECHECK_MS;
  }

  private describePresent(pace = this.player.getState().pace): Caption {
    const { us } = this.session.playhead;
    const caption = getPlaybackCaption(this.session, us, pace);
    return { ...caption, us: caption.us ?? us };
  }

  private release(): void {
    if (this.player.getState().held !== null)
      this.player.setState(({ tick }) => ({ held: null, tick: tick + 1 }));
  }
}
