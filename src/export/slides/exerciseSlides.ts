/** Plans the slides of an exercise's question and answer, between which its rounds go. */
import i18next from 'i18next';
import { isUntouched } from '../../comments/iterateStops';
import type { Stop } from '../../comments/stopTypes';
import { getStartEvent } from '../../narration/rounds/rounds';
import { poseBriefQuestion } from '../../session/exercises/briefQuestion';
import {
  describeAnswerEnd,
  explainResult,
  formatElectionCost,
  formatMessageSum,
  formatOutcome,
} from '../../session/exercises/describeAnswer';
import { summarizeLog } from '../../session/exercises/describeLogAnswer';
import { describeTimeoutWait } from '../../session/exercises/describeTimeoutWait';
import type { ConventionInForce, ExerciseAnswer } from '../../session/exercises/exerciseAnswer';
import { computeExerciseAnswer } from '../../session/exercises/exerciseAnswer';
import { findExerciseSource } from '../../session/exercises/exerciseSource';
import { asksAboutLog } from '../../session/exercises/logTopic';
import { findHighlightEvent } from '../../session/goals/findHighlightEvent';
import type { RunView } from '../../session/types';
import { hasLogPanels } from '../storyboard/stepPanels';
import { describeFormulas } from './formulaParagraphs';
import type { ExerciseSlide } from './runSlides';
import { toParagraphs } from './slideLayouts';
import type { Paragraph } from './slideTypes';
import { planVoteSlides } from './voteSlides';

export interface ExerciseSlides {
  readonly title: string;
  readonly question: ExerciseSlide;
  /** What follows the rounds: the election's answer, and then the log's question and answer. */
  readonly answers: readonly ExerciseSlide[];
}

const toBold = (text: string): Paragraph => ({ segments: [{ text, strong: true }] });

const formatConventions = (conventions: readonly ConventionInForce[]): string =>
  conventions.map(({ label, valueLabel }) => `${label}: ${valueLabel}.`).join('\n');

function describeElection(run: RunView, answer: ExerciseAnswer): readonly Paragraph[] {
  const wait = describeTimeoutWait(run, answer);
  const remarks = [explainResult(run, answer), describeAnswerEnd(run, answer)];
  return [
    toBold(formatElectionCost(run.scenario, answer)),
    ...toParagraphs(formatMessageSum(answer)),
    ...toParagraphs(wait && `${wait}.`),
    ...toParagraphs(remarks.join('\n')),
    ...(hasLogPanels(run) ? [] : describeFormulas(run, answer)),
  ];
}

/** Without a leader, nothing is replicated. */
const hasLogResult = (run: RunView, { log, isOnlyAboutLog }: ExerciseAnswer): boolean =>
  log !== undefined && asksAboutLog(run) && (isOnlyAboutLog === true || run.selfBeliefs.length > 0);

/** `logQuestion` goes before the log's answer. */
async function planAnswers(
  run: RunView,
  answer: ExerciseAnswer,
  logQuestion: readonly ExerciseSlide[],
): Promise<readonly ExerciseSlide[]> {
  const { t } = i18next;
  const position = { ...run.playhead };
  const finalLogs = hasLogPanels(run) && { logsCaption: t('slides.finalLogs') };
  // A library exercise may ask more than who wins, and its highlight answers that.
  const say = isUntouched(run) && findHighlightEvent(run) >= 0 ? run.scenario.point?.say : '';
  const point = toParagraphs(say ?? '');
  const summary = hasLogResult(run, answer) ? summarizeLog(run, answer.log!) : [];
  const logBody = toParagraphs(summary.join('\n'));
  const log = { title: t('slides.logAnswer'), body: logBody, position, ...finalLogs };
  if (answer.isOnlyAboutLog) return [{ ...log, body: [...point, ...logBody] }];
  const body = [...point, ...describeElection(run, answer)];
  const outcome = { title: formatOutcome(answer), body, position };
  const votes = finalLogs ? await planVoteSlides(run, answer) : [];
  if (logBody.length > 0) return [...votes, outcome, ...logQuestion, log];
  // A highlight may say what becomes of an entry.
  const showsLogs = votes.length === 0 || point.length > 0;
  return [...votes, { ...outcome, ...(showsLogs && finalLogs) }];
}

/** The playhead is at the run's end. */
export async function planExerciseSlides(
  run: RunView,
  stops: readonly Stop[],
): Promise<ExerciseSlides> {
  const { t } = i18next;
  const source = await findExerciseSource(run.scenario, run.algorithm);
  const answer = computeExerciseAnswer(run);
  const { givens, prompt, omitted, log } = poseBriefQuestion(
    run,
    source.algorithmName,
    source.prompt,
  );
  const comment = stops[0]!.comments.length > 0 ? stops[0]!.say! : '';
  const start = {
    position: { event: getStartEvent(run), us: 0 },
    ...(hasLogPanels(run) && { logsCaption: t('slides.initialLogs') }),
  };
  const question = {
    ...start,
    title: stops[0]!.title ?? t('slides.question'),
    body: [...toParagraphs([...givens, comment].join('\n')), toBold(prompt)],
    notes: formatConventions(omitted),
  };
  const logQuestion = log && {
    ...start,
    title: t('slides.logQuestion'),
    body: [...toParagraphs(formatConventions(log.conventions)), toBold(log.prompt)],
  };
  const answers = answer ? await planAnswers(run, answer, logQuestion ? [logQuestion] : []) : [];
  return { title: source.title, question, answers };
}
