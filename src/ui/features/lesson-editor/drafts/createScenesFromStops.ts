/** Tells a run in scenes: one for each stop, one for each comment that has lost its step, and one for an exercise's answer. */
import i18next from 'i18next';
import type { LessonScene } from '../../../../lessons';
import { toSceneBoundary } from '../../../../lessons/sceneBoundaries';
import { isAfter } from '../../../../measure/positions';
import { getPlacedComments } from '../../../../comments/placeComments';
import type { Stop } from '../../../../comments/stopTypes';
import { describeOutcomeRow } from '../../../../export/steps/outcomeRows';
import { RUN_START } from '../../../../measure/statusHistory';
import {
  formatCaptionText,
  MAX_NARROW_CAPTION_CHARS,
  MAX_PRESENTED_STEP_CHARS,
} from '../../../../narration/captions/currentCaption';
import { explainLeadershipStatus } from '../../../../narration/cluster-status/explainLeadershipStatus';
import { formatPhrase } from '../../../../narration/phraseFormat';
import { getRoundEndUs, getRoundNumber } from '../../../../narration/rounds/rounds';
import { getRoundCaption } from '../../../../narration/rounds/roundSummary';
import { isToldInRounds } from '../../../../narration/steps/chapters';
import { tellStep } from '../../../../narration/steps/stepRecord';
import { MAX_DESCRIPTION_CODE_POINTS, MAX_LABEL_CODE_POINTS } from '../../../../scenario/limits';
import { truncateWithEllipsis } from '../../../../scenario/validation/validationProblems';
import {
  explainResult,
  formatElectionCost,
  formatMessageSum,
  formatOutcome,
} from '../../../../session/exercises/describeAnswer';
import { summarizeLog } from '../../../../session/exercises/describeLogAnswer';
import { computeExerciseAnswer, isQuestion } from '../../../../session/exercises/exerciseAnswer';
import { asksAboutLog } from '../../../../session/exercises/logTopic';
import { seekSessionToPosition } from '../../../../session/seekSessionToPosition';
import type { Playhead, RunView, Session } from '../../../../session/types';
import type { TranslatablePhrase } from '../../../../engine/protocol';
import { generateRandomId } from '../../../lib/randomId';
import { createPhraseTranslator } from '../../../lib/translateCaptions';
import { describeGivens } from '../../inspector/overview/describeQuestion';
import type { DraftScene } from './lessonDraft';
import { makeUniqueTitle, sanitizeLessonText } from './lessonDraft';

/** A scene's texts, and where in the run it ends. */
export interface SceneOutline extends Playhead, Pick<DraftScene, 'title' | 'stop' | 'origin'> {
  readonly caption: string;
  readonly commentCount: number;
}

type SceneTexts = Pick<SceneOutline, 'title' | 'caption'>;

/** The `origin` of the scene that closes an exercise. */
export const EXERCISE_ANSWER = 'answer';

const createFormatter = (run: RunView) => (phrase: TranslatablePhrase) =>
  formatPhrase(phrase, createPhraseTranslator(i18next, run.algorithm));

const toTitle = (text: string): string => truncateWithEllipsis(text, MAX_LABEL_CODE_POINTS - 1);

/** Returns the texts of a step that has no comment, worded as in Present. The playhead is at the step. */
function describeStep(run: RunView, { step, caption }: Stop): SceneTexts {
  const say = createFormatter(run);
  const round = isToldInRounds(run)
    ? getRoundCaption(run, say, true, MAX_NARROW_CAPTION_CHARS)
    : null;
  return {
    title: toTitle(tellStep(run, step!).text),
    caption: round ?? formatCaptionText(run, caption!, say, MAX_PRESENTED_STEP_CHARS),
  };
}

export function describeOutcomeScene(run: RunView, outcome: Playhead): SceneTexts {
  const { title, detail } = describeOutcomeRow(run, outcome, createFormatter(run));
  return { title: toTitle(title), caption: detail || `${title}.` };
}

/** An exercise opens with its givens. It asks nothing, because students have no field for an answer there. */
function describeStart(run: RunView): SceneTexts {
  const { scenario, algorithm, playhead } = run;
  const title = i18next.t('writing.startTitle');
  if (isQuestion(scenario))
    return { title, caption: describeGivens(scenario, algorithm).join(' ') };
  const status = playhead.event > 0 && createFormatter(run)(explainLeadershipStatus(run));
  return { title, caption: status || i18next.t('writing.startCaption') };
}

/** Returns the scene that closes an exercise, at `from` or later, or null for any other run. Moves the playhead. */
export function outlineAnswer(run: Session, from: Playhead): SceneOutline | null {
  if (!isQuestion(run.scenario) || run.ended === null) return null;
  run.seekEvent(run.trace.length);
  const answer = computeExerciseAnswer(run);
  if (answer === null) return null;
  const { isOnlyAboutLog, log } = answer;
  const sum = formatMessageSum(answer);
  const cost = `${formatElectionCost(run.scenario, answer)}${sum && ` (${sum})`}.`;
  const sentences = [
    explainResult(run, answer),
    isOnlyAboutLog ? '' : cost,
    ...(log && asksAboutLog(run) ? summarizeLog(run, log) : []),
  ];
  const { event, us } = run.playhead;
  return {
    event,
    us: Math.max(us, from.us),
    title: toTitle(formatOutcome(answer)),
    caption: sentences.filter(Boolean).join('\n'),
    origin: EXERCISE_ANSWER,
    commentCount: 0,
  };
}

/** As on Simulate, a round that another one follows is shown at its end, with its messages about to arrive. */
function getShownUs(run: RunView, { event, us, kinds }: Stop): number {
  if (!isToldInRounds(run) || kinds.includes('start') || event >= run.trace.length) return us;
  return Math.max(us, Math.min(getRoundEndUs(getRoundNumber(us)), run.trace.timeUs(event) - 1));
}

function outlineStop(run: Session, stop: Stop): SceneOutline {
  const { event, kinds, comments } = stop;
  const place = { event, us: getShownUs(run, stop), commentCount: comments.length };
  if (kinds.includes('outcome')) return { ...place, ...describeOutcomeScene(run, stop) };
  seekSessionToPosition(run, place);
  const { title, caption } = kinds.includes('start') ? describeStart(run) : describeStep(run, stop);
  return {
    ...place,
    title: stop.title ?? title,
    caption: stop.say ?? caption,
    ...(comments.some(({ state }) => state === 'changed') && { stop: 'commentChanged' }),
  };
}

/** A comment without a step waits at the fault before it, as it does in Steps. Moves the playhead, so `run` must be a copy. */
export function outlineScenes(run: Session, stops: readonly Stop[]): readonly SceneOutline[] {
  const outlines = stops.map((stop) => outlineStop(run, stop));
  const lost = getPlacedComments(run)
    .filter(({ state }) => state === 'missing')
    .map(({ comment: { title, say }, until }): SceneOutline => {
      const host = outlines.find(({ event }) => event >= until) ?? outlines.at(-1)!;
      return {
        ...host,
        title: title ?? host.title,
        caption: say,
        commentCount: 1,
        stop: 'commentMissing',
      };
    });
  const answer = outlineAnswer(run, outlines.at(-1)!);
  return [...outlines, ...lost, ...(answer ? [answer] : [])].sort(
    (a, b) => a.event - b.event || a.us - b.us,
  );
}

/** `run` must be a copy, because it is computed further. */
export function createScenesFromStops(
  run: Session,
  outlines: readonly SceneOutline[],
  scenario: LessonScene['scenario'],
): readonly DraftScene[] {
  const scenes: DraftScene[] = [];
  let from = RUN_START;
  for (const { event, us, title, caption, stop, origin } of outlines) {
    const end = isAfter(from, { event, us }) ? from : { event, us };
    const until = toSceneBoundary(run, from, end);
    scenes.push({
      key: generateRandomId(),
      title: makeUniqueTitle(
        title,
        scenes.map((scene) => scene.title),
      ),
      scenario,
      ...(scenes.length > 0 && { continues: true }),
      // The start is a still picture, in which the nodes have started.
      ...(scenes.length === 0 && 'events' in until
        ? { from: until, until: { atMs: us / 1000 } }
        : { until }),
      caption: sanitizeLessonText(caption, MAX_DESCRIPTION_CODE_POINTS),
      givens: false,
      ...(stop && { stop }),
      ...(origin && { origin }),
    });
    from = end;
  }
  return scenes;
}
