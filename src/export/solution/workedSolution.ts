/** Builds the worked solution of an exercise: the question, the steps and the answer. */
import type { Algorithm, Citation } from '../../engine/protocol';
import { getRoundNumber } from '../../narration/rounds/rounds';
import type { Scenario } from '../../scenario/types';
import type { ExerciseAnswer } from '../../session/exercises/exerciseAnswer';
import {
  describeExercise,
  describeRunArrivalOrder,
  getExerciseNouns,
} from '../../session/exercises/describeExercise';
import { describeServerLogs } from '../../session/exercises/describeLogAnswer';
import { readAtEvent } from '../../session/replay/readAtEvent';
import { computeExerciseAnswer } from '../../session/exercises/exerciseAnswer';
import type { ExerciseSource } from '../../session/exercises/exerciseSource';
import { findExerciseSource } from '../../session/exercises/exerciseSource';
import { findInitialLogsWarning } from '../../scenario/validation/initialLogsWarning';
import { findQuestionEnd } from '../../session/exercises/exerciseTime';
import { explainIgnoredTimeouts } from '../../session/exercises/explainIgnoredTimeouts';
import { describeRunEndReason } from '../../session/runEndReasonAndTime';
import { describeNamesakeAnswers, listNamesakeAnswers } from '../../session/exercises/namesakes';
import { describeOverwrittenEntries } from '../../session/logs/overwrittenEntries';
import { runToEnd } from '../../session/runToEnd';
import type { Session } from '../../session/types';
import { formatBugLabel } from '../bugLabel';
import { createExportTextFormatter } from '../exportTextFormatter';
import type { SvgDrawing } from '../svgDocument';
import { drawBareFigure, drawLogs } from './bareFigure';
import type { FigureLayout } from './figureLayout';
import { layOutFigures } from './figureLayout';
import type { SolutionPhases } from './solutionPhases';
import { listSolutionPhases } from './solutionPhases';
import type { SolutionStep } from './solutionSteps';
import { listSolutionSteps } from './solutionSteps';
import type { VoteTable } from './voteTables';
import { listVoteTables } from './voteTables';

/** A lesson's question about the exercise, with its answer. */
export interface AskedQuestion {
  readonly givens: readonly string[];
  readonly text: string;
  readonly answer: string;
  readonly because: string;
  readonly steps: readonly string[];
}

export interface WorkedSolution {
  /** Takes the place of the general question, and is answered before the run is shown. */
  readonly asked?: AskedQuestion;
  readonly title: string;
  readonly citation: Citation | null;
  /** Names the deliberate bug, if the run has one. */
  readonly bugLabel: string;
  readonly question: readonly string[];
  /** What is asked, after the givens in `question`. */
  readonly prompt: string;
  readonly questionFigure: SvgDrawing;
  /** No step has a layout if the exercise is too large for pictures. */
  readonly steps: readonly (SolutionStep & { readonly layout: FigureLayout | null })[];
  readonly byPhase: SolutionPhases | null;
  readonly voteTables: readonly VoteTable[];
  readonly finalLogs: {
    readonly drawing: SvgDrawing;
    readonly unit: 'term' | 'ballot' | 'epoch';
    /** Sentences about the initial entries that were overwritten. */
    readonly changes: readonly string[];
  } | null;
  readonly serverLogs: ReturnType<typeof describeServerLogs>;
  readonly answer: ExerciseAnswer;
  /** The exercise's scenario, which determines whether its nodes are called servers. */
  readonly scenario: Scenario;
  /** The rule for simultaneous messages, if it can change the answer. */
  readonly arrivalOrder: string | null;
  readonly logsWarning: string | null;
  /** The answers of the variants that books call by the same name, or ''. */
  readonly namesakes: string;
  readonly ignoredTimeouts: readonly string[];
}

export type SolutionResult =
  | { readonly ok: true; readonly solution: WorkedSolution }
  | { readonly ok: false; readonly reason: string };

/** Larger exercises get steps without pictures. */
export const MAX_PICTURED_NODES = 25;
export const MAX_PICTURES = 80;
/** Longer runs are refused. */
const MAX_MESSAGES = 3000;
const MAX_ROUNDS = 1000;

/** Runs a scenario to its end in a session of its own, without checking properties. */
export function runExercise(scenario: Scenario, algorithm: Algorithm): Session {
  const run = runToEnd(scenario, algorithm, () => []);
  return Object.assign(run, { nodeWord: getExerciseNouns(run).node });
}

function findObstacle(
  { ended, trace, scenario }: Session,
  { isFinal }: ExerciseAnswer,
): string | null {
  const endsAsAsked = ended?.reason === 'until' && findQuestionEnd(scenario) !== null;
  if (!isFinal && !endsAsAsked) {
    const why = ended === null ? 'it was not computed' : describeRunEndReason(ended.reason);
    return `A worked solution needs a run that ends by itself, but this one stopped because ${why}. If events, timeouts or link delays keep it going, set "untilMs" (Stop at time) to the end of the question. Otherwise, remove it.`;
  }
  const rounds = trace.length === 0 ? 0 : getRoundNumber(trace.timeUs(trace.length - 1));
  if (trace.sends <= MAX_MESSAGES && rounds <= MAX_ROUNDS) return null;
  const unit = scenario.timing === 'textbook' ? 'rounds' : 'ms';
  return `This run has ${trace.sends} messages in ${rounds} ${unit}, but a worked solution is limited to ${MAX_MESSAGES} messages and ${MAX_ROUNDS} ${unit}. Use fewer nodes or shorter times.`;
}

/** The run must be computed to its end. Its playhead is left where it was. */
async function buildWorkedSolution(
  run: Session,
  { algorithmName, title, citation, prompt }: ExerciseSource,
): Promise<SolutionResult> {
  const answer = computeExerciseAnswer(run);
  if (answer === null) {
    const reason =
      'A worked solution needs textbook timing, in which every message takes one time unit. Add "timing": "textbook" to the scenario, or use a Textbook scenario such as bully/tanenbaum. For a question in milliseconds, give "untilMs" and the delay of every link between live nodes in "network.links".';
    return { ok: false, reason };
  }
  const obstacle = findObstacle(run, answer);
  if (obstacle !== null) return { ok: false, reason: obstacle };
  const { logs } = run.algorithm.presentation;
  const predictor = (await logs?.loadVotePredictor?.())?.votePredictor;
  const { say } = createExportTextFormatter(run, predictor?.texts);
  const solution = readAtEvent(run, run.trace.length, (): WorkedSolution => {
    const finalLogs = drawLogs(run);
    const changes = describeOverwrittenEntries(run);
    const steps = listSolutionSteps(run, say);
    const figures = steps.flatMap(({ figure }) => figure ?? []);
    const fits = run.world.ids.length <= MAX_PICTURED_NODES && figures.length <= MAX_PICTURES;
    const layouts = fits ? layOutFigures(figures) : [];
    return {
      title,
      citation,
      bugLabel: formatBugLabel(run),
      question: describeExercise(run, algorithmName),
      prompt,
      questionFigure: drawBareFigure(run),
      steps: steps.map((step) => ({
        ...step,
        layout: (step.figure && layouts[figures.indexOf(step.figure)]) ?? null,
      })),
      byPhase: listSolutionPhases(run, answer),
      voteTables: predictor ? listVoteTables(run, answer, predictor, say) : [],
      finalLogs: finalLogs && logs ? { drawing: finalLogs, unit: logs.unit, changes } : null,
      serverLogs: describeServerLogs(run, answer),
      answer,
      scenario: run.scenario,
      arrivalOrder: describeRunArrivalOrder(run),
      logsWarning: findInitialLogsWarning(run.scenario, run.algorithm),
      namesakes: describeNamesakeAnswers(
        run.scenario,
        answer,
        listNamesakeAnswers(run.toScenario(), run.algorithm),
      ),
      ignoredTimeouts: explainIgnoredTimeouts(run),
    };
  });
  return { ok: true, solution };
}

/** Runs an exercise and builds its worked solution. A Textbook scenario gets its citation. */
export async function solveExercise(
  scenario: Scenario,
  algorithm: Algorithm,
): Promise<SolutionResult> {
  const run = runExercise(scenario, algorithm);
  return buildWorkedSolution(run, await findExerciseSource(scenario, run.algorithm));
}
