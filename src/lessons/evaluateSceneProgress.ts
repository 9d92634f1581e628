/**
 * Evaluates the displayed run against its lesson scene: whether the scene has ended, which answer
 * is correct and whether the task is solved. Evaluation only reads events that have already been
 * simulated.
 */
import type { Micros } from '../engine/protocol';
import { msToUs } from '../scenario/buildRunSpec';
import { evaluateGoal, createGoalWatcher } from '../session/goals/goalEvaluation';
import type {
  GoalWatcher,
  RunDataForGoals,
  GoalResult,
  UnmetGoal,
} from '../session/goals/goalEvaluation';
import type { Playhead, RunView } from '../session/types';
import type { Goal } from '../scenario/types';
import { DEFAULT_SCENE_DURATION_MS, CONDITION_SEARCH_LIMIT_MS } from './limits';
import { findFoul } from './puzzles/findFoul';
import { locateTime } from './sceneBoundaries';
import { isAfter } from '../measure/positions';
import { isStillScene } from './sceneSteps';
import type { LessonQuestion, LessonScene, LessonTask } from './types';

/**
 * Returns the latest time at which a lesson step can end. This is the step's end time, or else the
 * scenario's, or else a fixed time after the start. An `until` condition may end the step earlier.
 */
export function getSceneDeadlineUs({ until }: LessonScene, run: RunView, from: Playhead): Micros {
  if (until !== undefined && 'atMs' in until) return msToUs(until.atMs);
  const { untilMs } = run.scenario;
  if (untilMs !== undefined) return msToUs(untilMs);
  return (
    from.us + msToUs(until === undefined ? DEFAULT_SCENE_DURATION_MS : CONDITION_SEARCH_LIMIT_MS)
  );
}

interface CachedWatch {
  readonly revision: number;
  readonly from: Playhead;
  readonly watch: GoalWatcher;
}

/**
 * Goal watchers, cached by run and goal. A watcher is discarded when the user changes its run's
 * past.
 */
const watchCache = new WeakMap<object, WeakMap<object, CachedWatch>>();

/**
 * Returns a cached watcher for `goal`, so that checking the goal on every frame examines only new
 * events.
 */
function getGoalWatch(run: RunView, goal: Goal, from: Playhead): GoalWatcher {
  let goals = watchCache.get(run);
  if (goals === undefined) watchCache.set(run, (goals = new WeakMap()));
  const cached = goals.get(goal);
  const isSame =
    cached?.revision === run.revision &&
    cached.from.event === from.event &&
    cached.from.us === from.us;
  if (isSame) return cached.watch;
  const watch = createGoalWatcher(goal, from);
  goals.set(goal, { revision: run.revision, from, watch });
  return watch;
}

/**
 * Returns the position at which the lesson step ended, or null if it has not ended by the current
 * playback position.
 */
export function findSceneEnd(run: RunView, scene: LessonScene, from: Playhead): Playhead | null {
  if (isStillScene(scene, from)) return from;
  const { until } = scene;
  const { playhead } = run;
  if (until !== undefined && !('atMs' in until)) {
    const position = getGoalWatch(run, until, from).metBy(run, playhead);
    if (position !== null) return position;
  }
  const us = getSceneDeadlineUs(scene, run, from);
  if (until !== undefined && 'atMs' in until && run.frontier.us >= us) {
    const end = locateTime(run, until);
    if (!isAfter(end, playhead)) return end;
  }
  return playhead.us < us ? null : { event: Math.min(run.trace.countAt(us), playhead.event), us };
}

/**
 * For each option of a question, returns whether it is correct between `from` and `to`, and the
 * position where it became correct.
 */
export function evaluateAnswerOptions(
  run: RunDataForGoals,
  { options = [] }: LessonQuestion,
  from: Playhead,
  to: Playhead,
): readonly GoalResult[] {
  return options.map(({ right = false }) =>
    typeof right === 'boolean' ? { met: right, at: null } : evaluateGoal(run, right, from, to),
  );
}

/** The learner's progress on a task. */
export interface LessonTaskProgress {
  /** True if the goal is met within the allowed number of user actions, and without a foul. */
  readonly solved: boolean;
  /** True if the goal is met, regardless of the number of user actions. */
  readonly met: boolean;
  /**
   * The position in the run at which the goal was met. Null if it is not met yet, or can only be
   * decided at the end.
   */
  readonly at: Playhead | null;
  /**
   * The number of user actions before the goal was met. Actions before the lesson step began count
   * too, because they affect the outcome.
   */
  readonly acts: number;
  /** Says which of these actions is forbidden or impossible. The task is then not solved. */
  readonly foul: string | null;
}

/**
 * Checks whether a task is solved at the playback position, or at `to` if given. Pass `isOver` once
 * the lesson step has ended, because some goals can only be decided then.
 */
export function evaluateLessonTask(
  run: RunView,
  task: LessonTask,
  from: Playhead,
  isOver = false,
  to: Playhead = run.playhead,
): LessonTaskProgress {
  const watch = getGoalWatch(run, task.goal, from);
  const at = watch.metBy(run, to);
  const met = at !== null || (isOver && watch.holds(run, to));
  const end = (at ?? to).event;
  const actions = run.commands.filter(
    ({ origin, outcome }) => origin === 'hand' && outcome !== null && outcome.event < end,
  );
  const acts = actions.length;
  const foul = findFoul(run, task, from, actions);
  return { solved: met && acts <= (task.atMost ?? Infinity) && foul === null, met, at, acts, foul };
}

/** Returns the part of the goal that the computed run misses. The goal must not have been met. */
export function findUnmetTaskGoal(run: RunView, { goal }: LessonTask, from: Playhead): UnmetGoal {
  return getGoalWatch(run, goal, from).findUnmetPart?.(run, run.frontier) ?? { goal };
}
