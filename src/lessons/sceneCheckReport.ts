/**
 * Checks lesson scenes without a browser. Reports where each scene starts and ends, which answer is
 * correct and why, and whether its task can be solved and needs any action at all.
 */
import { formatProgramError } from '../lib/programs/programError';
import { msToUs } from '../scenario/buildRunSpec';
import type { Command } from '../engine/protocol';
import type { Goal } from '../scenario/types';
import { createSession } from '../session/createSession';
import { describeCommandOutcome } from '../session/commands/describeCommand';
import { getMetricOverRange } from '../measure/released/lessonMetrics';
import { evaluateGoal } from '../session/goals/goalEvaluation';
import { describeEventAt } from '../session/describeEvent';
import { playMove } from '../session/moves/playMove';
import { seekSessionToPosition } from '../session/seekSessionToPosition';
import type { Playhead, RunView, Session } from '../session/types';
import { fillPlaceholders } from './fillMetricPlaceholders';
import { getSceneDeadlineUs, findSceneEnd, evaluateLessonTask } from './evaluateSceneProgress';
import type { PlayableScene } from './readLesson';
import { startSceneDryRun } from './sceneDryRun';
import type { SceneDryRun } from './sceneDryRun';
import { computeCorrectResponse } from './questions/computeCorrectResponse';
import type {
  AnswerOptionReport,
  RunPositionReport,
  SceneCheckReport,
  TaskCheckReport,
} from './reportTypes';
import { isPuzzle } from './taskActionKinds';
import type { LessonTask } from './types';

function createPositionReport(run: RunView, position: Playhead | null): RunPositionReport | null {
  if (position === null) return null;
  const atMs = position.us / 1000;
  if (position.event === 0) return { atMs, event: null };
  const event = position.event - 1;
  const isAtEventTime = run.trace.timeUs(event) === position.us;
  return { atMs, event, ...(isAtEventTime && { what: describeEventAt(run, event) }) };
}

function getGoalMetricNames(goal: Goal): readonly string[] {
  if ('figure' in goal) return [goal.figure];
  if ('not' in goal) return getGoalMetricNames(goal.not);
  if ('all' in goal) return goal.all.flatMap(getGoalMetricNames);
  if ('any' in goal) return goal.any.flatMap(getGoalMetricNames);
  return 'then' in goal ? goal.then.flatMap(getGoalMetricNames) : [];
}

function createOptionReports({
  scene: { scene },
  run,
  from,
  until,
  options,
}: SceneDryRun): AnswerOptionReport[] {
  if (from === null || until === null) return [];
  return (scene.ask?.options ?? []).map(({ text, right, because = '' }, at) => {
    const names = typeof right === 'object' ? getGoalMetricNames(right) : [];
    const figures = Object.fromEntries(
      names.map((name) => [name, getMetricOverRange(run, name, from, until) ?? 0]),
    );
    return {
      text: fillPlaceholders(text, run, from, until),
      right: options[at]?.met === true,
      by: createPositionReport(run, options[at]?.at ?? null),
      ...(names.length > 0 && { figures }),
      because: fillPlaceholders(because, run, from, until),
    };
  });
}

/** Plays a lesson step from start to end, and applies `commands` as user actions at their times. */
export function playLessonSceneWithCommands(
  { scene, scenario, algorithm }: PlayableScene,
  from: Playhead,
  commands: readonly Command[],
  session = createSession(scenario, algorithm),
): Session {
  seekSessionToPosition(session, from);
  for (const { atMs, ...command } of commands) {
    const us = msToUs(typeof atMs === 'number' ? atMs : atMs[0]);
    if (us > session.playhead.us) session.seekUs(us);
    if (isPuzzle(scene)) playMove(session, command);
    else session.act(command);
  }
  if (isPuzzle(scene)) return session;
  session.seekUs(getSceneDeadlineUs(scene, session, from));
  const end = findSceneEnd(session, scene, from);
  if (end !== null) seekSessionToPosition(session, end);
  return session;
}

function listCommandsBetween(
  run: Session,
  from: Playhead,
  until: Playhead,
): SceneCheckReport['commands'] {
  return run.commands.flatMap((record) => {
    const { outcome } = record;
    if (outcome === null || outcome.event < from.event || outcome.event >= until.event) return [];
    return [
      { atMs: outcome.us / 1000, did: describeCommandOutcome(run, record, { isDetailed: true }) },
    ];
  });
}

/**
 * Plays one lesson step and reports any problems. `solution` holds the user commands that should
 * solve its task.
 */
export function createLessonSceneCheckReport(
  loaded: PlayableScene,
  solution?: readonly Command[],
): SceneCheckReport {
  const { scene, scenario, algorithm } = loaded;
  const { title, say, caption, ask, task } = scene;
  const run = createSession(scenario, algorithm);
  const dryRun = startSceneDryRun(loaded, run);
  while (!dryRun.advance());
  const { from, until } = dryRun;
  const missing = dryRun.missing ?? dryRun.asked.missing;
  const problems: string[] = [];
  const programError = run.ended?.programError;
  if (programError !== undefined)
    problems.push(`The program has an error. ${formatProgramError(programError)}`);
  // A task's `until` condition may depend on a learner's action, so not reaching it is not a
  // problem.
  if (missing !== null && !(missing.of === 'until' && task !== undefined)) {
    problems.push(`"${missing.of}" is never reached. ${missing.why}`);
  }
  if (scene.rules && until !== null && !dryRun.isStill)
    problems.push('A scene with rules must be a still picture. Remove "until".');
  const options = ask?.options && createOptionReports(dryRun.asked);
  if (options !== undefined && missing === null) {
    const right = options.filter((option) => option.right).map(({ text }) => `"${text}"`);
    if (right.length === 0 && !ask?.answerOmitted) problems.push('None of the answers is correct.');
    if (right.length > 1) problems.push(`More than one answer is correct: ${right.join(', ')}.`);
  }
  const answer = ask?.answer && computeCorrectResponse(dryRun);
  if (answer === null && missing === null)
    problems.push(
      'The run has no answer to the question. The leader or candidate that it asks about does not exist.',
    );
  if (answer === null && missing !== null && problems.length === 0)
    problems.push(`The question has no answer without the student's actions. ${missing.why}`);
  const tried = task && from && createTaskReport(dryRun, task, from, solution);
  if (tried?.solvedByDoingNothing === true) problems.push('The task is solved without any action.');
  if (tried?.solution) problems.push(...listSolutionProblems(task, tried));
  return {
    title,
    algorithm: algorithm.id,
    from: createPositionReport(run, from),
    until: createPositionReport(run, until),
    ...(say !== undefined && { say: dryRun.fill(say) }),
    ...(caption !== undefined && { caption }),
    ...(scene.continues && { continues: true }),
    ...(scene.rules && { rules: scene.rules }),
    commands: from && until ? listCommandsBetween(run, from, until) : [],
    ...(ask && { question: dryRun.fill(ask.text) }),
    ...(options && { options }),
    ...(answer && { answer }),
    ...(tried && { task: tried }),
    problems,
  };
}

export function listSolutionProblems(
  task: LessonTask | undefined,
  report: TaskCheckReport | undefined,
): readonly string[] {
  const { solved = false, acts, foul } = report?.solution ?? {};
  if (!solved) return [`The model solution does not complete the task.${foul ? ` ${foul}` : ''}`];
  const { solvableIn = acts } = task ?? {};
  return solvableIn === acts
    ? []
    : [`"solvableIn" is ${solvableIn}, but the model solution takes ${acts}.`];
}

function createTaskReport(
  { scene, run, until }: SceneDryRun,
  task: LessonTask,
  from: Playhead,
  solution: readonly Command[] | undefined,
): TaskCheckReport {
  const { text } = task;
  const solvedByDoingNothing = evaluateGoal(run, task.goal, from, until ?? run.frontier).met;
  if (solution === undefined) return { text, solvedByDoingNothing };
  const tried = playLessonSceneWithCommands(scene, from, solution);
  const { solved, acts, at, foul } = evaluateLessonTask(tried, task, from, true);
  return {
    text,
    solvedByDoingNothing,
    solution: { solved, acts, by: createPositionReport(tried, at), ...(foul !== null && { foul }) },
  };
}
