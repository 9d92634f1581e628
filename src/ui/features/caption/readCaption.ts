/** Decides what the caption says now. */
import i18next from 'i18next';
import type { ReactNode } from 'react';
import { getTimeFormatter } from '../../../i18n/timeFormatter';
import type { TranslatablePhrase } from '../../../engine/protocol';
import {
  findStepOfLastEvent,
  formatCaptionText,
  getCurrentCaption,
  MAX_NARROW_CAPTION_CHARS,
} from '../../../narration/captions/currentCaption';
import type { StuckClusterDiagnosis } from '../../../narration/cluster-status/stuckClusterDetection';
import { findWhyRunIsStuck } from '../../../narration/cluster-status/stuckClusterDetection';
import { formatPhrase } from '../../../narration/phraseFormat';
import { getStartEvent, hasRounds } from '../../../narration/rounds/rounds';
import { holdsMessages } from '../../../session/moves/playedMoves';
import { getClockUs } from '../../../session/clockTime';
import { isSmallPage } from '../../lib/pageWidth';
import { createPhraseTranslator } from '../../lib/translateCaptions';
import type { App } from '../../state/context/appContext';
import { getSeenBy } from '../../state/context/seenBy';
import { getHeldCaption } from '../../state/stores/playerStore';
import { getStepOptions } from '../../state/stores/stepsStore';
import { isAtRunEnd } from '../../state/player/isAtRunEnd';
import type { GuidedCaption } from '../../state/stores/guideTypes';
import { describeLastStep } from './chapterEnd';
import { getLateCaptions, needsLateCaption } from './lateCaptionLoader';

/** The number of characters that fit on two lines beside the next-step button, measured with the widest text. */
const MAX_CHARS = 176;

export interface CaptionContent extends GuidedCaption {
  readonly when: string;
  /** Is shown in place of the caption's paragraph. Screen readers are still told `text`. */
  readonly display?: ReactNode;
  /** Precedes a text that tells more than the node knows whose view is shown. */
  readonly truthNote?: string;
  readonly end: StuckClusterDiagnosis | null;
  /**
   * True if screen readers should announce the text: for steps and a stuck
   * cluster, but not for status updates during playback.
   */
  readonly aloud: boolean;
}

/** Empty during playback, or once the playhead has left the breakpoint. */
function describeBreakpoint({ session, stores }: App): string {
  const { stopped } = stores.time.getState();
  if (stopped === null || stores.player.getState().playing) return '';
  const { key, values, event, revision } = stopped;
  const isAtBreakpoint = session.playhead.event === event && session.revision === revision;
  return isAtBreakpoint ? i18next.t('time.stopped', { what: i18next.t(key, values) }) : '';
}

/** The step of a fault explains why the run is stuck. Later steps tell their own news. */
function isAtLaterStep({ session }: App): boolean {
  const { us } = session.playhead;
  if (isAtRunEnd(session) || session.commands.some(({ outcome }) => outcome?.us === us))
    return false;
  return findStepOfLastEvent(session)?.us === us;
}

/** `maxChars` lowers the length limit where space is tight. */
export function readCaption(app: App, maxChars = Infinity): CaptionContent {
  const prompt = describeLastStep(app);
  const content = readSentence(app, maxChars, prompt?.length ?? 0);
  return prompt === undefined || content.text === '' ? content : { ...content, prompt };
}

function readSentence(app: App, maxChars: number, reservedChars: number): CaptionContent {
  const { session, stores } = app;
  const times = getTimeFormatter(session.scenario);
  const translate = createPhraseTranslator(i18next, session.algorithm);
  const say = (phrase: TranslatablePhrase): string => formatPhrase(phrase, translate);
  const { playing, pace } = stores.player.getState();
  const guide = app.guide.getState();
  const guided = guide.getCaption(app);
  // A guide that has chosen the view has texts for it.
  const node = guide.seenBy ? undefined : getSeenBy(app);
  const truthNote = node && i18next.t('stage.truth', { node });
  if (guided !== undefined)
    return {
      ...guided,
      when: '',
      end: null,
      aloud: true,
      ...(truthNote && guided.text && { truthNote }),
    };
  const stopped = describeBreakpoint(app);
  // While the user makes the moves, the caption tells the last one, and time stands still.
  const isManual = holdsMessages(session);
  const hidesEnd = guide.hidesStuckWarning || isManual || getSeenBy(app);
  const end = hidesEnd ? null : findWhyRunIsStuck(session);
  const silent = { when: '', end, aloud: true, ...(truthNote && stopped && { truthNote }) };
  const isNarrow = guide.isProjected || isSmallPage();
  const layoutLimit = isNarrow ? MAX_NARROW_CAPTION_CHARS : MAX_CHARS;
  const availableChars = Math.min(maxChars, layoutLimit) - stopped.length - reservedChars;
  const late = needsLateCaption(app)
    ? getLateCaptions()?.readLateCaption(app, say, availableChars)
    : null;
  if (late !== null) return { ...silent, text: `${stopped} ${late ?? ''}`.trim() };
  if (end !== null && (playing || !isAtLaterStep(app))) {
    const when = times.instant(getClockUs(session));
    return { ...silent, text: `${stopped} ${say(end.phrase)}`.trim(), when };
  }
  const held = getHeldCaption(stores.player.getState(), session);
  const caption = held ?? getCurrentCaption(session, playing, pace, getStepOptions(app));
  const hint = i18next.t(
    guide.isProjected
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
    !isManual &&
    session.playhead.event <= getStartEvent(session) &&
    withHint.length < availableChars;
  return {
    text: showsHint ? withHint : text,
    // During playback, time passes even while messages are held, so the caption may describe the past.
    when: us === null || (isManual && !playing) ? '' : times.instant(us),
    end,
    aloud: !playing || keyEvent !== null || held !== null,
  };
}
