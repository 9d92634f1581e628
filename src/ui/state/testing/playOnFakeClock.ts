/** Plays a run frame by frame with the page's playback driver, and records its captions. */
import { getCurrentCaption } from '../../../narration/captions/currentCaption';
import type { Caption } from '../../../narration/captions/runStepCaption';
import type { Session } from '../../../session/types';
import { createFrameLoop } from '../../lib/frameLoop';
import { createRunStores } from '../stores/createRunStores';
import { getHeldCaption } from '../stores/playerStore';
import { createPlaybackControls } from '../player/playbackControls';
import { createPlaybackDriver } from '../player/playbackDriver';
import { runGuide } from '../guides/runGuide';

const FRAME_MS = 50;
const READABLE_MS = 2200;
const noop = (): void => undefined;

export function playOnFakeClock(session: Session, speed = 1) {
  const stores = createRunStores();
  const guide = { getState: () => ({ ...runGuide, getSpeed: () => speed }) };
  let paint: (wallMs: number) => void = noop;
  let wallMs = 0;
  const frames = createFrameLoop({
    request: (callback) => {
      paint = callback;
      return 1;
    },
    cancel: noop,
    hidden: () => false,
    onVisibility: noop,
  });
  const player = createPlaybackDriver({ session, stores, guide, frames, onSettled: noop });
  const address = { edited: noop, settled: noop, moving: noop, opened: noop };
  const controls = createPlaybackControls({ session, stores, guide, frames, player, address });
  stores.player.setState({ playing: true });
  frames.invalidate();
  const getCaption = () => {
    const state = stores.player.getState();
    return getHeldCaption(state, session) ?? getCurrentCaption(session, true, state.pace)!;
  };
  /** The captions that the page shows, which it updates on ticks. */
  const shown: { readonly key: string; readonly fromMs: number }[] = [];
  /** The same, with an entry for every change of a value. */
  const sentences: (Caption & { readonly fromMs: number })[] = [];
  let lastTick = -1;
  const recordCaption = (caption: Caption): void => {
    const { phrase } = caption;
    const { key } = phrase;
    const { tick } = stores.player.getState();
    if (tick !== lastTick && key !== shown.at(-1)?.key) shown.push({ key, fromMs: wallMs });
    if (tick !== lastTick && JSON.stringify(phrase) !== JSON.stringify(sentences.at(-1)?.phrase))
      sentences.push({ ...caption, fromMs: wallMs });
    lastTick = tick;
  };
  const listFlashes = () =>
    shown.filter(({ fromMs }, at) => (shown[at + 1]?.fromMs ?? Infinity) - fromMs < 1200);
  /** Returns the rules whose captions were shown long enough to read, in order. */
  const play = (seconds: number): string => {
    const shownMs = new Map<string, number>();
    for (let ms = 0; ms < seconds * 1000; ms += FRAME_MS) {
      paint((wallMs += FRAME_MS));
      const { phrase, us } = getCaption();
      recordCaption(getCaption());
      const id = `${phrase.key}.${us}`;
      shownMs.set(id, (shownMs.get(id) ?? 0) + FRAME_MS);
    }
    return [...shownMs]
      .filter(([id, ms]) => id.startsWith('say.') && ms >= READABLE_MS)
      .map(([id]) => id.split('.')[1])
      .join(' ');
  };
  return {
    session,
    controls,
    player: stores.player,
    play,
    getCaption,
    shown,
    listFlashes,
    sentences,
  };
}
