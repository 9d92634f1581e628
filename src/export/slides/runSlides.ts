/** Builds the slide of a storyboard, and that of a single stop. These functions move the playhead. */
import i18next from 'i18next';
import { listShownComments } from '../../comments/placeComments';
import type { Stop } from '../../comments/stopTypes';
import { formatCaptionText } from '../../narration/captions/currentCaption';
import { explainLeadershipStatus } from '../../narration/cluster-status/explainLeadershipStatus';
import { describeOutcome } from '../../narration/outcomes/describeOutcome';
import { getRoundNumber } from '../../narration/rounds/rounds';
import { summarizeRound } from '../../narration/rounds/roundSummary';
import { isToldInRounds } from '../../narration/steps/chapters';
import { formatStepTime } from '../../narration/steps/rowLabels';
import { seekSessionToPosition } from '../../session/seekSessionToPosition';
import type { Playhead, Session } from '../../session/types';
import { markTruth } from '../storyboard/planStoryboards';
import {
  chooseSubject,
  describePanelStep,
  getPanelPosition,
  joinLine,
  toPlainLine,
} from '../storyboard/stepPanels';
import type { PanelSource, Storyboard } from '../storyboard/storyboardTypes';
import { PICTURE_FRAMES, toParagraphs } from './slideLayouts';
import type { SlideLink } from './slideLinks';
import { createSlideLink } from './slideLinks';
import { drawPanelPictures, drawStoryboardPictures } from './slidePictures';
import type { DeckSlide } from './slideTypes';

export interface RunSlideContext {
  readonly source: PanelSource;
  readonly hasDiagram: boolean;
}

/** The number of characters that can be read at a glance. */
const MAX_CAPTION_LENGTH = 176;

export function linkTo(run: Session, position: Playhead): SlideLink {
  seekSessionToPosition(run, position);
  return createSlideLink([run]);
}

/** The link opens the first panel, from which the lecturer can play the rest. */
export function buildStoryboardSlide({ source }: RunSlideContext, board: Storyboard): DeckSlide {
  const { subject, position, source: { run } = source } = board.panels[0]!;
  const start = subject.of === 'trail' ? subject.trail.starts[0]! : null;
  const from = start === null ? position : { event: start + 1, us: run.trace.timeUs(start) };
  return {
    layout: 'Storyboard',
    title: board.title,
    body: toParagraphs(board.detail),
    pictures: drawStoryboardPictures(source, board),
    footer: '',
    ...linkTo(run, from),
    notes: '',
  };
}

/** Returns what the stop's slide says without a comment. The playhead is at the stop. */
function describeStop(
  { run, formatter: { say } }: PanelSource,
  stop: Stop,
  isAtRest: boolean,
): { title: string; text: string } {
  const { kinds, step, caption, us } = stop;
  if (kinds.includes('outcome')) {
    const { title, detail } = describeOutcome(run, stop, say);
    return { title, text: detail };
  }
  if (step === null || isAtRest)
    return { title: i18next.t('slides.start'), text: say(explainLeadershipStatus(run)) };
  const row = joinLine(describePanelStep(run, step));
  if (!isToldInRounds(run))
    return { title: row, text: formatCaptionText(run, caption!, say, MAX_CAPTION_LENGTH) };
  const { summary } = summarizeRound(run, getRoundNumber(us), say, {
    untilEvent: stop.event,
    maxLength: MAX_CAPTION_LENGTH,
  });
  return { title: `${formatStepTime(run, step)}: ${row}`, text: summary };
}

export function buildStopSlide({ source, hasDiagram }: RunSlideContext, stop: Stop): DeckSlide {
  const { run } = source;
  const isStart = stop.kinds.includes('start');
  const subject = chooseSubject(run, isStart ? null : stop.step);
  const position = isStart ? { event: stop.event, us: stop.us } : getPanelPosition(run, stop);
  seekSessionToPosition(run, position);
  const { title, text } = describeStop(source, stop, isStart);
  const panel = { position, subject, caption: [], description: text || title };
  const steps = hasDiagram && !isStart ? { kept: listShownComments(run) } : null;
  return {
    layout: 'Picture above text',
    title: stop.title ?? title,
    body: toParagraphs(stop.say ?? text),
    pictures: drawPanelPictures(source, panel, PICTURE_FRAMES.above, steps),
    footer: markTruth(source),
    ...linkTo(run, position),
    notes: '',
  };
}

/** A question or an answer, beside the state at `position`. */
export interface ExerciseSlide extends Pick<DeckSlide, 'title' | 'body'> {
  readonly position: Playhead;
  /** If set, the picture shows the logs instead of the cluster, and this says from when they are. */
  readonly logsCaption?: string;
  readonly notes?: string;
}

export function buildExerciseSlide(
  { source }: RunSlideContext,
  { title, body, position, logsCaption = '', notes = '' }: ExerciseSlide,
): DeckSlide {
  const subject = { of: logsCaption === '' ? 'state' : 'logs' } as const;
  const panel = { position, subject, caption: toPlainLine(logsCaption) };
  return {
    layout: 'Picture beside text',
    title,
    body,
    pictures: drawPanelPictures(source, panel, PICTURE_FRAMES.beside, null),
    footer: '',
    ...linkTo(source.run, position),
    notes,
  };
}
