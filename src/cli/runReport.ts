/** The result of `run`: the summary of a run and, under textbook timing, the exercise's answer. */
import { computeExerciseAnswer } from '../session/exerciseAnswer';
import type { EvaluatedFormula, ExerciseAnswer, MessageTypeCount } from '../session/exerciseAnswer';
import { buildRunSummary } from '../session/runSummary';
import type { Summary } from '../session/runSummary';
import type { Session } from '../session/types';
import { formatCountWithNoun, formatTableSection } from './terminalFormatting';

export interface RunReport extends Summary {
  /** Present only under textbook timing. */
  readonly answer?: ExerciseAnswer;
}

export function buildRunReport(session: Session): RunReport {
  const answer = computeExerciseAnswer(session);
  return { ...buildRunSummary(session), ...(answer && { answer }) };
}

const CASE_LABELS: Readonly<Record<EvaluatedFormula['case'], string>> = {
  best: 'Best case',
  worst: 'Worst case',
  upperBound: 'Upper bound',
};

const formatCounts = (counts: readonly MessageTypeCount[]): string =>
  counts.map(({ type, count }) => `${count} ${type}`).join(', ');

export function formatAnswerLines(answer: ExerciseAnswer, width: number): string[] {
  const { winner, noWinnerReason, messages, total, otherMessages, delays } = answer;
  const rows = [
    ['Winner', winner ?? `None. ${noWinnerReason}`],
    ...answer.votes.map(({ candidate, voters }) => [
      `Votes for ${candidate}`,
      [`${candidate} itself`, ...voters].join(', '),
    ]),
    ['Messages', total === 0 ? '0' : `${total} (${formatCounts(messages)})`],
    ...(otherMessages.length === 0 ? [] : [['Other messages', formatCounts(otherMessages)]]),
    ['Time', formatCountWithNoun(delays, 'message delay')],
    ...answer.formulas.map(({ case: kind, text, value, counts, n, when }) => [
      CASE_LABELS[kind],
      `${text} = ${value} ${counts} for n = ${n}, if ${when}`,
    ]),
    ...answer.conventions.map(({ label, valueLabel, storedIn, id }) => [
      'Convention',
      `${label}: ${valueLabel} (${storedIn}.${id})`,
    ]),
  ];
  return formatTableSection(answer.isFinal ? 'Answer' : 'Answer so far', rows, width);
}
