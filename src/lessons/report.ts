/**
 * Checks lesson scenes without a browser. Reports where each scene starts and ends, which answer is
 * correct and why, and whether its task can be solved and needs any action at all.
 */
import { usOf } from '../scenario/assemble';
import type { Command, Goal } from '../scenario/types';
import { createSession } from '../session/createSession';
import { didOf } from '../session/did';
import { figureOver } from '../session/figures';
import { judgeGoal } from '../session/goals';
import { happenedAt } from '../session/happened';
import type { Playhead, RunView, Session } from '../session/types';
import { fillText } from './fill';
import { lastUsOf, overAt, standAt, taskNow } from './judge';
import type { LoadedScene } from './read';
import { rehearse } from './rehearsal';
import type { Rehearsal } from './rehearsal';
import type { Task } from './types';

/**
 * A position in a run. `event` is the last event handled there, numbered as in `sim run --trace`.
 */
export interface PlaceReport {
  readonly atMs: number;
  readonly event: number | null;
  /** Description of the event. Present only if the event occurred at exactly this time. */
  readonly what?: string;
}

export interface OptionReport {
  readonly text: string;
  readonly right: boolean;
  /**
   * Position where the option became correct. Null if it never did, or if it can only be evaluated
   * at the end of the scene.
   */
  readonly by: PlaceReport | null;
  /** Values, over the entire scene, of the metrics that the option's condition uses. */
  readonly figures?: { readonly [name: string]: number };
  readonly because: string;
}

export interface TaskReport {
  readonly text: string;
  readonly solvedByDoingNothing: boolean;
  /** Result of running the model solution. Absent if no solution was given. */
  readonly solution?: {
    readonly solved: boolean;
    readonly acts: number;
    readonly by: PlaceReport | null;
  };
}

export interface SceneReport {
  readonly title: string;
  readonly algorithm: string;
  readonly from: PlaceReport | null;
  readonly until: PlaceReport | null;
  readonly say?: string;
  /** The scripted commands that fire during this scene. */
  readonly commands: readonly { readonly atMs: number; readonly did: string }[];
  readonly options?: readonly OptionReport[];
  readonly task?: TaskReport;
  /** Descriptions of the problems found. Empty if the scene passes all checks. */
  readonly problems: readonly string[];
}

function placeReport(run: RunView, place: Playhead | null): PlaceReport | null {
  if (place === null) return null;
  const atMs = place.us / 1000;
  if (place.event === 0) return { atMs, event: null };
  const event = place.event - 1;
  const isThen = run.trace.timeUs(event) === place.us;
  return { atMs, event, ...(isThen && { what: happenedAt(run, event) }) };
}

function figuresIn(goal: Goal): readonly string[] {
  if ('figure' in goal) return [goal.figure];
  if ('not' in goal) return figuresIn(goal.not);
  if ('all' in goal) return goal.all.flatMap(figuresIn);
  if ('any' in goal) return goal.any.flatMap(figuresIn);
  return 'then' in goal ? goal.then.flatMap(figuresIn) : [];
}

function optionReports({ scene: { scene }, run, from, until, options }: Rehearsal): OptionReport[] {
  if (from === null || until === null) return [];
  return (scene.ask?.options ?? []).map(({ text, right, because }, at) => {
    const names = figuresIn(right);
    const figures = Object.fromEntries(
      names.map((name) => [name, figureOver(run, name, from, until) ?? 0]),
    );
    return {
      text: fillText(text, run, from, until),
      right: options[at]?.met === true,
      by: placeReport(run, options[at]?.at ?? null),
      ...(names.length > 0 && { figures }),
      because: fillText(because, run, from, until),
    };
  });
}

/**
 * Plays a scene from its start to its end, applying `commands` as user actions at their specified
 * times.
 */
export function played(
  { scene, scenario, algorithm }: LoadedScene,
  from: Playhead,
  commands: readonly Command[],
  session = createSession(scenario, algorithm),
): Session {
  standAt(session, from);
  for (const { atMs, ...deed } of commands) {
    const us = usOf(typeof atMs === 'number' ? atMs : atMs[0]);
    if (us > session.playhead.us) session.seekUs(us);
    session.act(deed);
  }
  session.seekUs(lastUsOf(scene, session, from));
  const end = overAt(session, scene, from);
  if (end !== null) standAt(session, end);
  return session;
}

function commandsIn(run: Session, from: Playhead, until: Playhead): SceneReport['commands'] {
  return run.commands.flatMap((record) => {
    const { outcome } = record;
    if (outcome === null || outcome.event < from.event || outcome.event >= until.event) return [];
    return [{ atMs: outcome.us / 1000, did: didOf(run, record) }];
  });
}

/**
 * Plays one scene and reports on it. `solution` holds the user commands that should solve its task.
 */
export function reportScene(loaded: LoadedScene, solution?: readonly Command[]): SceneReport {
  const { scene, scenario, algorithm } = loaded;
  const { title, say, ask, task } = scene;
  const run = createSession(scenario, algorithm);
  const rehearsal = rehearse(loaded, run);
  while (!rehearsal.goOn());
  const { from, until, missing } = rehearsal;
  const problems: string[] = [];
  // A task's `until` condition may depend on a learner's action, so not reaching it is not a
  // problem.
  if (missing !== null && !(missing.of === 'until' && task !== undefined)) {
    problems.push(`"${missing.of}" is never reached. ${missing.why}`);
  }
  const options = ask && optionReports(rehearsal);
  if (options !== undefined && until !== null) {
    const right = options.filter((option) => option.right).map(({ text }) => `"${text}"`);
    if (right.length === 0) problems.push('None of the answers is correct.');
    if (right.length > 1) problems.push(`More than one answer is correct: ${right.join(', ')}.`);
  }
  const tried = task && from && reportTask(rehearsal, task, from, solution);
  if (tried?.solvedByDoingNothing === true) problems.push('The task is solved without any action.');
  if (tried?.solution?.solved === false)
    problems.push('The model solution does not complete the task.');
  return {
    title,
    algorithm: algorithm.id,
    from: placeReport(run, from),
    until: placeReport(run, until),
    ...(say !== undefined && { say: rehearsal.fill(say) }),
    commands: from && until ? commandsIn(run, from, until) : [],
    ...(options && { options }),
    ...(tried && { task: tried }),
    problems,
  };
}

function reportTask(
  { scene, run, until }: Rehearsal,
  task: Task,
  from: Playhead,
  solution: readonly Command[] | undefined,
): TaskReport {
  const { text } = task;
  const solvedByDoingNothing = judgeGoal(run, task.goal, from, until ?? run.frontier).met;
  if (solution === undefined) return { text, solvedByDoingNothing };
  const tried = played(scene, from, solution);
  const { solved, acts, at } = taskNow(tried, task, from, true);
  return { text, solvedByDoingNothing, solution: { solved, acts, by: placeReport(tried, at) } };
}
