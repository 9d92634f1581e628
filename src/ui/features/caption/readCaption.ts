/** Decides what the caption says now. */
import i18next from 'i18next';
import { getTimeFormatter } from '../../../i18n/timeFormatter';
import type { TranslatablePhrase } from '../../../engine/protocol';
import { getCurrentCaption, formatCaptionText } from '../../../narration/captions/currentCaption';
import type { StuckClusterDiagnosis } from '../../../narration/cluster-status/stuckClusterDetection';
import { findWhyRunIsStuck } from '../../../narration/cluster-status/stuckClusterDetection';
import type { KeyEvent } from '../../../narration/key-events/keyEvent';
import { formatPhrase } from '../../../narration/phraseFormat';
import type { getRoundCaption as GetRoundCaption } from '../../../narration/rounds/roundSummary';
import { getStartEvent, hasRounds } from '../../../narration/rounds/rounds';
import { isSmallPage } from '../../lib/pageWidth';
import { createPhraseTranslator } from '../../lib/translateCaptions';
import type { App } from '../../state/context/appContext';
import { pageStore } from '../../state/stores/globalUiStore';
import { isAwaitingAnswer, shouldHideStuckRunWarning } from '../../state/stores/lessonStore';
import { presentedRunStore } from '../../state/stores/presentedRunStore';
import { quizStore } from '../../state/stores/quizStore';

/**
 * The number of characters that fit on two lines beside the next-step button, or three lines on a
 * phone. Measured with the widest text.
 */
const MAX_CHARS = 176;
const MAX_CHARS_NARROW = 116;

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

/** Empty during playback, or once the playhead has left the breakpoint. */
function describeBreakpoint({ session, stores }: App): string {
  const { stopped } = stores.time.getState();
  if (stopped === null || stores.player.getState().playing) return '';
  const { key, values, event, revision } = stopped;
  const isAtBreakpoint = session.playhead.event === event && session.revision === revision;
  return isAtBreakpoint ? i18next.t('time.stopped', { what: i18next.t(key, values) }) : '';
}

/** `maxChars` lowers the length limit where space is tight. */
export function readCaption(
  app: App,
  getRoundCaption: typeof GetRoundCaption | null,
  maxChars = Infinity,
): CaptionContent {
  const { session, stores, mode } = app;
  const times = getTimeFormatter(session.scenario);
  const translate = createPhraseTranslator(i18next, session.algorithm);
  const say = (phrase: TranslatablePhrase): string => formatPhrase(phrase, translate);
  const { playing, pace, mainStep } = stores.player.getState();
  const { panel } = stores.view.getState();
  const isChoicePanelOpen = panel === 'choosing';
  const { present } = pageStore.getState();
  const presentedRun = presentedRunStore.getState();
  const presented = presentedRun?.getCaption(session, stores);
  const stopped = describeBreakpoint(app);
  const isNarratedByLesson = shouldHideStuckRunWarning(stores.lesson.getState());
  const isSilenced = isSilencedByLesson(stores.lesson.getState());
  const quizCaption = quizStore.getState()?.caption ?? null;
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
  const layoutLimit = isNarrow ? MAX_CHARS_NARROW : MAX_CHARS;
  const availableChars = Math.min(maxChars, layoutLimit) - stopped.length;
  const round = getRoundCaption?.(session, say, playing, availableChars) ?? null;
  if (round !== null) return { ...silent, text: `${stopped} ${round}`.trim() };
  if (end !== null) {
    const when = times.instant(session.playhead.us);
    return { ...silent, text: `${stopped} ${say(end.phrase)}`.trim(), when };
  }
  const caption = getCurrentCaption(session, playing, pace, mainStep);
  const hint = i18next.t(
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

export const isSilencedByLesson = ({
  active,
}: ReturnType<App['stores']['lesson']['getState']>): boolean =>
  active !== null && (active.isNarrated || isAwaitingAnswer(active));
