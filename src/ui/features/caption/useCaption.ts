/** Computes the caption's current text, which `Caption` renders. */
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { StuckClusterDiagnosis } from '../../../narration/cluster-status/stuckClusterDetection';
import { findWhyRunIsStuck } from '../../../narration/cluster-status/stuckClusterDetection';
import { getCurrentCaption, formatCaptionText } from '../../../narration/captions/currentCaption';
import type { KeyEvent } from '../../../narration/key-events/keyEvent';
import { pageStore } from '../../state/stores/globalUiStore';
import { presentedRunStore } from '../../state/stores/presentedRunStore';
import { setCaptionNodes } from '../../state/stores/runViewSettingsStore';
import { useApp, useSessionTick } from '../../state/context/appContext';
import { isAwaitingAnswer, shouldHideStuckRunWarning } from '../../state/stores/lessonStore';
import { isLandscapePhone, isSmallPage } from '../../lib/pageWidth';
import { usePhraseFormatter } from '../../lib/translateCaptions';
import { useBreakpointMessage } from './useBreakpointMessage';
import { getStartEvent, hasRounds } from '../../../narration/rounds/rounds';
import { useRoundCaption } from './useRoundCaption';
import { useTimeFormatter } from '../../../i18n/initTranslations';
import { quizStore } from '../../state/stores/quizStore';

/**
 * The number of characters that fit on two lines beside the next-step button, or three lines on a
 * phone. Measured with the widest text.
 */
const MAX_CHARS = 176;
const MAX_CHARS_NARROW = 116;
/**
 * The caption's length limit on a phone in landscape, where the open timeline takes most of the
 * width.
 */
const MAX_CHARS_BESIDE_TIMELINE = 68;

export interface CaptionContent {
  readonly text: string;
  /** A question to the class, on a line of its own. */
  readonly prompt?: string | undefined;
  readonly when: string;
  readonly end: StuckClusterDiagnosis | null;
  /**
   * True if screen readers should announce the text: for key events, manual steps and a stuck
   * cluster, but not for status updates during playback.
   */
  readonly aloud: boolean;
  /** The key event that the sentence describes during playback. */
  readonly keyEvent: KeyEvent | null;
}

/**
 * Returns the current caption, and updates as the run advances. `maxChars` lowers the length limit
 * where space is tight.
 */
export function useCaption(maxChars = Infinity): CaptionContent {
  const { session, stores, mode } = useApp();
  const { t } = useTranslation();
  const times = useTimeFormatter();
  const playing = useStore(stores.player, (state) => state.playing);
  const pace = useStore(stores.player, (state) => state.pace);
  const mainStep = useStore(stores.player, (state) => state.mainStep);
  const say = usePhraseFormatter(session.algorithm);
  useSessionTick();
  const isChoicePanelOpen = useStore(stores.view, ({ panel }) => panel === 'choosing');
  const present = useStore(pageStore, (state) => state.present);
  const presentedRun = useStore(presentedRunStore);
  const presented = presentedRun?.getCaption(session, stores);
  const timeline = useStore(stores.view, (state) => state.timeline);
  const getRoundCaption = useRoundCaption(session);
  const stopped = useBreakpointMessage();
  const isNarratedByLesson = useStore(stores.lesson, shouldHideStuckRunWarning);
  const isSilenced = useStore(
    stores.lesson,
    ({ active }) => active !== null && (active.isNarrated || isAwaitingAnswer(active)),
  );
  const quizCaption = useStore(quizStore, (quiz) => quiz?.caption ?? null);
  const stuck = isNarratedByLesson ? null : findWhyRunIsStuck(session);
  // While the user picks each next event manually, describe the result of the choice instead of
  // repeating that events are on hold.
  const end =
    isChoicePanelOpen && stuck?.remedy === 'unhold' && session.playhead.event > 0 ? null : stuck;
  const silent = { when: '', end, aloud: true, keyEvent: null };
  // Describing the current state would give away the answer to the lesson's question, or compete with a step's text.
  if (isSilenced) return { ...silent, text: '', end: null };
  if (quizCaption !== null) return { ...silent, text: quizCaption, end: null };
  const opening = mode.getState().kind === 'run' && presentedRun?.getOpening(session, stores);
  if (opening && !presented?.prompt) return { ...silent, text: opening };
  if (presented !== undefined) {
    const { prefix = '', phrase, prompt } = presented;
    return { ...silent, text: prefix + say(phrase), prompt, end: null };
  }
  const isNarrow = present || isSmallPage();
  const layoutLimit =
    timeline && isLandscapePhone()
      ? MAX_CHARS_BESIDE_TIMELINE
      : isNarrow
        ? MAX_CHARS_NARROW
        : MAX_CHARS;
  const availableChars = Math.min(maxChars, layoutLimit) - stopped.length;
  const round = getRoundCaption?.(session, say, playing, availableChars) ?? null;
  if (round !== null) return { ...silent, text: `${stopped} ${round}`.trim() };
  if (end !== null) {
    const when = times.instant(session.playhead.us);
    return { ...silent, text: `${stopped} ${say(end.phrase)}`.trim(), when };
  }
  const caption = getCurrentCaption(session, playing, pace, mainStep);
  const hint = t(
    present
      ? 'caption.startPresented'
      : hasRounds(session)
        ? 'caption.startRounds'
        : 'caption.start',
  );
  if (caption === null) return { ...silent, text: hint };
  const { us, keyEvent } = caption;
  const text = `${stopped} ${formatCaptionText(session, caption, say, availableChars)}`.trim();
  const withHint = `${text} ${hint}`;
  const showsHint =
    !playing &&
    session.playhead.event <= getStartEvent(session) &&
    withHint.length < availableChars;
  return {
    text: showsHint ? withHint : text,
    when: us === null ? '' : times.instant(us),
    end: null,
    aloud: !playing || keyEvent !== null || mainStep !== null,
    keyEvent,
  };
}

/** Shows the label of every node that the caption or a lesson's step mentions. The first is its subject. */
export function useHighlightCaptionNodes(content: CaptionContent): void {
  const { session, stores } = useApp();
  const step = useStore(stores.lesson, ({ active }) =>
    active?.isNarrated ? active.loaded.lesson.scenes[active.at]?.say : undefined,
  );
  const text = step ?? content.text;
  useEffect(() => {
    const tokens = new Set(text.split(/[^\p{L}\p{N}_-]+/u));
    setCaptionNodes(
      stores.view,
      [...tokens].filter((token) => session.world.ids.includes(token)),
    );
  }, [session, stores, text]);
}
