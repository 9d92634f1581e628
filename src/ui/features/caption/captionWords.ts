/** Computes the caption's current text, which `Caption` renders. */
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { NodeId, Phrase } from '../../../engine/protocol';
import type { DeadEnd } from '../../../narration/deadEnd';
import { deadEnd } from '../../../narration/deadEnd';
import { captionNow, captionWords } from '../../../narration/spoken';
import type { RunView } from '../../../session/types';
import { pageStore } from '../../state/stores/pageStore';
import { nameNodes } from '../../state/stores/viewStore';
import { useApp, useTick } from '../../state/context/app';
import { instant } from '../../../i18n/format';
import { isAsked, isTold } from '../../state/stores/lessonStore';
import { isSideways, isSmallPage } from '../../lib/pageWidth';
import { useWords } from '../../lib/story';
import { useStopped } from './useStopped';

/**
 * The number of characters that fit on two lines beside the next-step button, or three lines on a
 * phone. Measured with the widest text.
 */
const FITS = 176;
const FITS_NARROW = 116;
/** On a phone in landscape, the timeline takes most of the width. */
const FITS_SQUEEZED = 68;

export interface CaptionWords {
  readonly text: string;
  readonly when: string;
  readonly end: DeadEnd | null;
  /** The node that the sentence is about, if any. */
  readonly node: NodeId | null;
  /** True for key events, manual steps and dead ends. False for status updates during playback. */
  readonly aloud: boolean;
}

/** Updates on every tick. `maxChars` lowers the length limit where space is tight. */
export function useCaption(room = Infinity): CaptionWords {
  const { session, stores } = useApp();
  const { t, i18n } = useTranslation();
  const playing = useStore(stores.player, (state) => state.playing);
  const pace = useStore(stores.player, (state) => state.pace);
  const say = useWords(session.algorithm);
  useTick();
  const seated = useStore(stores.view, ({ panel }) => panel === 'choosing');
  const present = useStore(pageStore, (state) => state.present);
  const timeline = useStore(stores.view, (state) => state.timeline);
  const stopped = useStopped();
  const told = useStore(stores.lesson, isTold);
  const asked = useStore(stores.lesson, ({ standing }) => standing !== null && isAsked(standing));
  const stuck = told ? null : deadEnd(session);
  // While the user picks the next event, describe the result of each choice instead of repeating
  // that time is held.
  const end = seated && stuck?.wayOn === 'unhold' && session.playhead.event > 0 ? null : stuck;
  const silent = { when: '', end, node: null, aloud: true };
  // Describing the current state would give away the answer to the lesson's question.
  if (asked) return { ...silent, text: '', end: null };
  if (end !== null) {
    const when = instant(session.playhead.us, i18n.language);
    return { ...silent, text: `${stopped} ${say(end.phrase)}`.trim(), when };
  }
  const spoken = captionNow(session, playing, pace);
  if (spoken === null) return { ...silent, text: t('caption.start') };
  const { us, beat, phrase } = spoken;
  const isNarrow = present || isSmallPage();
  const most = timeline && isSideways() ? FITS_SQUEEZED : isNarrow ? FITS_NARROW : FITS;
  const fits = Math.min(room, most) - stopped.length;
  return {
    text: `${stopped} ${captionWords(session, spoken, say, fits)}`.trim(),
    when: us === null ? '' : instant(us, i18n.language),
    end: null,
    node: nodeOf(session, phrase),
    aloud: !playing || beat !== null,
  };
}

function nodeOf({ world }: RunView, { values }: Phrase): NodeId | null {
  const node = values?.['node'] ?? values?.['to'];
  return typeof node === 'string' && world.ids.includes(node) ? node : null;
}

/**
 * Highlights the caption's subject node on the stage, and shows the label of every node that the
 * caption mentions.
 */
export function useNamed(words: CaptionWords): void {
  const { session, stores } = useApp();
  useEffect(() => stores.view.setState({ spot: words.node }), [stores, words.node]);
  useEffect(() => {
    const said = new Set(words.text.split(/[^\p{L}\p{N}_-]+/u));
    nameNodes(
      stores.view,
      session.world.ids.filter((id) => said.has(id)),
    );
  }, [session, stores, words.text]);
}
