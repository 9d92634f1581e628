/** The result of `run`: the summary of a run and, under textbook timing, the exercise's answer. */
import { replayScenario } from '../../fuzz/search/judgedRun';
import { RECOVERY_PROPERTY } from '../../fuzz/search/recoveryCheck';
import type { FoundViolation } from '../../fuzz/search/types';
import type { ProgramWarning } from '../../lib/programs/programWarnings';
import {
  describeAnswerEnd,
  describeAnswerTime,
  describeAdoptedWinner,
  describeElections,
  describeDisagreement,
  differsFromElections,
  formatWinners,
} from '../../session/exercises/describeAnswer';
import {
  describeServerLogs,
  listLogNotes,
  summarizeLog,
} from '../../session/exercises/describeLogAnswer';
import { formatAttemptSuffix } from '../../session/exercises/exerciseElections';
import { formatNodesInSentence } from '../../session/exercises/describeExercise';
import { computeExerciseAnswer, formatFormulaInputs } from '../../session/exercises/exerciseAnswer';
import type { ExerciseAnswer, MessageTypeCount } from '../../session/exercises/exerciseAnswer';
import type { NamesakeAnswer } from '../../session/exercises/namesakes';
import { describeNamesakeAnswers, listNamesakeAnswers } from '../../session/exercises/namesakes';
import { findDefinition } from '../../scenario/exercise/definitions';
import { getTimeUnit } from '../../scenario/displayUnit';
import { formatDuration } from '../../session/exercises/exerciseTime';
import { buildRunSummary } from '../../session/runSummary';
import type { Summary } from '../../session/runSummary';
import type { Session } from '../../session/types';
import {
  formatNumber,
  formatNumberTable,
  formatTableSection,
  wrapText,
} from './terminalFormatting';
import { CASE_LABELS } from './formatFormulaSweep';

export interface RunReport extends Summary {
  /** Present only for an exercise. */
  readonly answer?: ExerciseAnswer;
  /** Present only if books call other variants by the same name: their answers to the exercise. */
  readonly otherVariants?: readonly NamesakeAnswer[];
  /** Present only if the scenario is a counterexample to the search's recovery check, and fails it. */
  readonly recoveryViolation?: FoundViolation;
  /** Present only if a user's program has likely mistakes. */
  readonly warnings?: readonly ProgramWarning[];
}

/** The recovery check is not among a run's properties, so it needs a replay. */
function findRecoveryViolation({ scenario, algorithm }: Session): FoundViolation | undefined {
  if (scenario.view?.explain !== RECOVERY_PROPERTY.id) return undefined;
  return replayScenario(scenario, algorithm, { properties: [], recovery: true })
    .listViolations()
    .find(({ property }) => property === RECOVERY_PROPERTY.id);
}

export function buildRunReport(session: Session): RunReport {
  const answer = computeExerciseAnswer(session);
  const otherVariants = answer ? listNamesakeAnswers(session.toScenario(), session.algorithm) : [];
  const recoveryViolation = findRecoveryViolation(session);
  const warnings = session.algorithm.programWarnings?.all ?? [];
  return {
    ...buildRunSummary(session),
    ...(answer && { answer }),
    ...(otherVariants.length > 0 && { otherVariants }),
    ...(recoveryViolation && { recoveryViolation }),
    ...(warnings.length > 0 && { warnings }),
  };
}

const formatCounts = (counts: readonly MessageTypeCount[]): string =>
  counts.map(({ type, count }) => `${formatNumber(count)} ${type}`).join(', ');

export function formatAnswerLines(
  run: Session,
  answer: ExerciseAnswer,
  width: number,
  otherVariants: readonly NamesakeAnswer[] = [],
): string[] {
  const variant = findDefinition(run.scenario)?.namesake?.name;
  const others = describeNamesakeAnswers(run.scenario, answer, otherVariants);
  const { noWinnerReason, messages, total, otherMessages, delays, duration } = answer;
  const elections = describeElections(run, answer);
  const timeNote =
    duration > delays || elections.length > 0 ? `. ${describeAnswerTime(run, answer)}` : '';
  const remarks = [describeAdoptedWinner(run, answer), describeDisagreement(run, answer)];
  const end = describeAnswerEnd(run, answer);
  const electionCost = [
    ['Messages', total === 0 ? '0' : `${formatNumber(total)} (${formatCounts(messages)})`],
    ...(otherMessages.length === 0 ? [] : [['Other messages', formatCounts(otherMessages)]]),
    ['Time', `${formatDuration(run.scenario, duration)}${timeNote}`],
  ];
  const rows = [
    ...(variant === undefined ? [] : [['Variant', variant]]),
    ...(answer.consensus ? [['Chosen value', answer.consensus.value ?? 'None']] : []),
    [
      labelWinners([answer]),
      [formatWinners(answer) ?? 'None', noWinnerReason].filter(Boolean).join('. '),
    ],
    ...remarks.filter(Boolean).map((text) => ['', text]),
    ...answer.votes.map(({ candidate, voters }) => [
      `Votes for ${formatNodesInSentence(run, [candidate])}`,
      formatNodesInSentence(run, [`${candidate} (itself)`, ...voters]) +
        formatAttemptSuffix(run, candidate),
    ]),
    ...(answer.isOnlyAboutLog ? [] : electionCost),
    ...describeServerLogs(run, answer).map(([node, text]) => [`Server ${node}`, text]),
    ...listLogNotes(answer).map((text, at) => [at === 0 ? 'Log' : '', text]),
    ...(answer.isOnlyAboutLog && otherMessages.length > 0
      ? [['Messages', formatCounts(otherMessages)]]
      : []),
    ...(end === '' ? [] : [['', end]]),
    ...elections.map((text, at) => [at === 0 ? 'Elections' : '', text]),
    ...(others === '' ? [] : [['Other variants', others]]),
    ...(answer.isOnlyAboutLog ? [] : answer.formulas).map((one) => [
      CASE_LABELS[one.case],
      `${one.text} = ${formatNumber(one.value)} ${one.counts} for ${formatFormulaInputs(one)}, if ${one.when}`,
    ]),
    ...answer.conventions.map(({ label, valueLabel, storedIn, id, options }) => [
      'Convention',
      `${label}: ${valueLabel}${options.length > 1 ? ` (${storedIn}.${id})` : ''}`,
    ]),
  ];
  return formatTableSection(answer.isFinal || end !== '' ? 'Answer' : 'Answer so far', rows, width);
}

interface ComparedAnswer extends Pick<Session, 'scenario'> {
  readonly label: string;
  readonly answer: ExerciseAnswer;
}

/** Formats the answers of compared exercises as a table with one column per cluster. */
export function formatComparedAnswers(
  clusters: readonly ComparedAnswer[],
  width: number,
): string[] {
  const units = clusters.map(({ scenario }) => getTimeUnit(scenario));
  const unit = units.find((one) => one !== 'message delays') ?? units[0];
  const notes = clusters.flatMap((cluster) =>
    [
      cluster.answer.noWinnerReason,
      describeAdoptedWinner(cluster, cluster.answer),
      describeDisagreement(cluster, cluster.answer),
      cluster.answer.isFinal ? '' : 'The run did not end by itself, so the counts are incomplete.',
      ...describeElections(cluster, cluster.answer),
      ...(cluster.answer.log ? summarizeLog(cluster, cluster.answer.log) : []),
    ].flatMap((text) => (text === '' ? [] : wrapText(`${cluster.label}: ${text}`, width))),
  );
  return [
    ...formatNumberTable([
      ['', ...clusters.map(({ label }) => label)],
      [
        labelWinners(clusters.map(({ answer }) => answer)),
        ...clusters.map(({ answer }) => formatWinners(answer) ?? 'none'),
      ],
      ...(clusters.every(({ answer }) => answer.isOnlyAboutLog)
        ? []
        : [
            ['Messages', ...clusters.map(({ answer }) => formatNumber(answer.total))],
            [
              `Time (${unit})`,
              ...clusters.map(({ answer }) => answer.duration.toLocaleString('en-US')),
            ],
          ]),
    ]),
    ...(notes.length === 0 ? [] : ['', ...notes]),
  ];
}

function labelWinners(answers: readonly ExerciseAnswer[]): string {
  if (answers.some(({ result }) => result.kind === 'splitBrain')) return 'Leaders at the end';
  return answers.some(differsFromElections) ? 'Leader at the end' : 'Winner';
}
