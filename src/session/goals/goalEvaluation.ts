/**
 * Evaluates whether and where a time range of a run meets a goal. `createGoalWatcher` is incremental and
 * can be queried repeatedly as the run grows; `evaluateGoal` evaluates once. Most goals stay met
 * once reached, but `not` and `atMost` can be decided only at the end of the range.
 */
import type { EventCondition, Micros } from '../../engine/protocol';
import { isAfter } from '../../measure/positions';
import { msToUs } from '../../scenario/buildRunSpec';
import type { MetricGoal, Goal, StateCondition } from '../../scenario/types';
import { findFirstMatchingEvent, getEventConditionNodes } from './findMatchingEvents';
import {
  isCumulativeMetric,
  getMetricAt,
  getMetricOverRange,
} from '../../measure/released/lessonMetrics';
import type { RunDataForMetrics, RunWorkload } from '../../measure/released/lessonMetrics';
import type { RunDataForConditions } from './eventConditionKinds';
import { CLUSTER_STATE_CONDITIONS } from './clusterStateTimeRanges';
import type { Playhead } from '../types';

/** The run data needed to evaluate goals. */
export type RunDataForGoals = RunDataForConditions & RunDataForMetrics;

/** The result of evaluating a goal over a time range. */
export interface GoalResult {
  readonly met: boolean;
  /**
   * The position in the run just after the goal was met. Null if the goal was not met, or can only
   * be decided at the end.
   */
  readonly at: Playhead | null;
}

/**
 * Tracks a goal incrementally as the run grows. Changing the run's past invalidates the watcher, so
 * create a new one then.
 */
export interface GoalWatcher {
  /**
   * Returns the position, up to `to`, at which the goal was met. Null if it is not met by then, or
   * can be decided only at the end.
   */
  metBy(run: RunDataForGoals, to: Playhead): Playhead | null;
  /** True if the goal holds for the range that ends at `to`. */
  holds(run: RunDataForGoals, to: Playhead): boolean;
  /** For a goal whose parts are all required, returns the first that does not hold. */
  findUnmetPart?(run: RunDataForGoals, to: Playhead): UnmetGoal;
}

export interface UnmetGoal {
  readonly goal: Goal;
  /** The step of a sequence that was met, and that `goal` had to follow. */
  readonly after?: Goal | undefined;
}

/** True if the goal is a state that must last for a duration, rather than a single event. */
export function isDurationGoal(goal: EventCondition | StateCondition): goal is StateCondition {
  return 'forMs' in goal;
}

/**
 * True if the goal becomes met at a specific moment, so a run can wait for it. False if it can only
 * be decided at the end.
 */
export function isAwaitableGoal(run: RunWorkload, goal: Goal): boolean {
  const isAwaitable = (one: Goal): boolean => isAwaitableGoal(run, one);
  if ('all' in goal) return goal.all.every(isAwaitable);
  if ('any' in goal) return goal.any.every(isAwaitable);
  if ('then' in goal) return goal.then.every(isAwaitable);
  if ('figure' in goal) return goal.atMost === undefined && isCumulativeMetric(run, goal.figure);
  return !('not' in goal);
}

/**
 * Creates a watcher that calls `search` as the run grows, and keeps the first position that it
 * finds.
 */
function createLatchingWatcher(
  search: (run: RunDataForGoals, to: Playhead) => Playhead | null,
): GoalWatcher {
  let found: Playhead | null = null;
  const metBy: GoalWatcher['metBy'] = (run, to) => {
    found ??= search(run, to);
    return found === null || isAfter(found, to) ? null : found;
  };
  return { metBy, holds: (run, to) => metBy(run, to) !== null };
}

function watchCondition(condition: EventCondition, from: Playhead): GoalWatcher {
  let seen = from.event;
  return createLatchingWatcher((run, to) => {
    if (to.event <= seen) return null;
    const met = findFirstMatchingEvent(run, [condition], seen, to.event, from.event);
    seen = to.event;
    return met && { event: met.event + 1, us: run.trace.timeUs(met.event) };
  });
}

function watchLasting(goal: StateCondition, from: Playhead): GoalWatcher {
  const forUs = msToUs(goal.forMs);
  return createLatchingWatcher((run, to) => {
    const { spans } = CLUSTER_STATE_CONDITIONS[goal.when];
    for (const span of spans(run, getEventConditionNodes(goal), to.us)) {
      const us = Math.max(span.fromUs, from.us) + forUs;
      if (us <= Math.min(span.toUs, to.us)) {
        return { event: Math.min(run.trace.countAt(us), to.event), us };
      }
    }
    return null;
  });
}

/**
 * Binary search for the lowest integer in (low, high] that satisfies `isMet`, which must be
 * monotonic and true for `high`.
 */
function findLowestMatch(low: number, high: number, isMet: (value: number) => boolean): number {
  let [no, yes] = [low, high];
  while (yes - no > 1) {
    const middle = no + Math.floor((yes - no) / 2);
    if (isMet(middle)) yes = middle;
    else no = middle;
  }
  return yes;
}

/**
 * Returns the first position after `from` at which a cumulative metric reaches `wanted`. The
 * position may lie between two events.
 */
function findMetricThreshold(
  run: RunDataForGoals,
  metric: string,
  wanted: number,
  from: Playhead,
  to: Playhead,
): Playhead | null {
  const isMet = (position: Playhead): boolean =>
    (getMetricAt(run, metric, position) ?? -1) >= wanted;
  if (!isMet(to)) return null;
  const timeOf = (event: number): Micros =>
    event <= from.event ? from.us : Math.min(run.trace.timeUs(event - 1), to.us);
  const after = (event: number): Playhead => ({ event, us: timeOf(event) });
  const event =
    to.event > from.event && isMet(after(to.event))
      ? findLowestMatch(from.event, to.event, (one) => isMet(after(one)))
      : to.event + 1;
  const endUs = event > to.event ? to.us : timeOf(event);
  const between = (us: Micros): Playhead => ({ event: event - 1, us });
  if (!isMet(between(endUs))) return after(event);
  return between(findLowestMatch(timeOf(event - 1), endUs, (us) => isMet(between(us))));
}

function watchMetric(goal: MetricGoal, from: Playhead): GoalWatcher {
  const { figure: metric, atLeast = 0, atMost = Infinity } = goal;
  let before: number | null = null;
  const growing = createLatchingWatcher((run, to) => {
    if (atLeast === 0) return from;
    before ??= getMetricAt(run, metric, from) ?? 0;
    return findMetricThreshold(run, metric, before + atLeast, from, to);
  });
  return {
    metBy: (run, to) => (isAwaitableGoal(run, goal) ? growing.metBy(run, to) : null),
    holds: (run, to) => {
      const value = getMetricOverRange(run, metric, from, to);
      return value !== null && value >= atLeast && value <= atMost;
    },
  };
}

/** Watches goals in order, searching for each from the position where the previous one was met. */
function watchSequence(goals: readonly Goal[], from: Playhead): GoalWatcher {
  const watches: GoalWatcher[] = [];
  /**
   * Returns the position at which the first `count` goals had been met, or null if they have not.
   */
  const findPrefixEnd = (count: number, run: RunDataForGoals, to: Playhead): Playhead | null => {
    let position: Playhead | null = from;
    for (let at = 0; at < count; at++) {
      const watch: GoalWatcher = (watches[at] ??= createGoalWatcher(goals[at] as Goal, position));
      position = watch.metBy(run, to);
      if (position === null) return null;
    }
    return position;
  };
  return {
    metBy: (run, to) => findPrefixEnd(goals.length, run, to),
    holds: (run, to) => {
      const last = goals.length - 1;
      const position = findPrefixEnd(last, run, to);
      if (position === null) return false;
      return (watches[last] ??= createGoalWatcher(goals[last] as Goal, position)).holds(run, to);
    },
    findUnmetPart: (run, to) => {
      const at = goals.findIndex((_, index) => findPrefixEnd(index + 1, run, to) === null);
      const inner = watches[at]?.findUnmetPart?.(run, to);
      return { goal: inner?.goal ?? (goals[at] as Goal), after: inner?.after ?? goals[at - 1] };
    },
  };
}

function watchAll(goals: readonly Goal[], from: Playhead): GoalWatcher {
  const watches = goals.map((goal) => createGoalWatcher(goal, from));
  return {
    metBy: (run, to) => {
      let latest: Playhead | null = from;
      for (const watch of watches) {
        const position = watch.metBy(run, to);
        if (position === null) return null;
        if (isAfter(position, latest)) latest = position;
      }
      return latest;
    },
    holds: (run, to) => watches.every((watch) => watch.holds(run, to)),
    findUnmetPart: (run, to) => {
      const at = watches.findIndex((watch) => !watch.holds(run, to));
      return watches[at]?.findUnmetPart?.(run, to) ?? { goal: goals[at] ?? { all: goals } };
    },
  };
}

function watchAny(goals: readonly Goal[], from: Playhead): GoalWatcher {
  const watches = goals.map((goal) => createGoalWatcher(goal, from));
  return {
    metBy: (run, to) => {
      let first: Playhead | null = null;
      for (const watch of watches) {
        const position = watch.metBy(run, first ?? to);
        if (position !== null && (first === null || isAfter(first, position))) first = position;
      }
      return first;
    },
    holds: (run, to) => watches.some((watch) => watch.holds(run, to)),
  };
}

/** Creates a watcher for a goal, starting at `from`. */
export function createGoalWatcher(goal: Goal, from: Playhead): GoalWatcher {
  if ('all' in goal) return watchAll(goal.all, from);
  if ('any' in goal) return watchAny(goal.any, from);
  if ('then' in goal) return watchSequence(goal.then, from);
  if ('not' in goal) {
    const watch = createGoalWatcher(goal.not, from);
    return { metBy: () => null, holds: (run, to) => !watch.holds(run, to) };
  }
  if ('figure' in goal) return watchMetric(goal, from);
  return isDurationGoal(goal) ? watchLasting(goal, from) : watchCondition(goal, from);
}

/** Returns a watcher's result for the range that ends at `to`. */
export function evaluateGoalWatcher(
  watch: GoalWatcher,
  run: RunDataForGoals,
  to: Playhead,
): GoalResult {
  const at = watch.metBy(run, to);
  return { met: at !== null || watch.holds(run, to), at };
}

/**
 * Evaluates a goal over the range from `from` to `to`. The run must already be computed that far.
 */
export function evaluateGoal(
  run: RunDataForGoals,
  goal: Goal,
  from: Playhead,
  to: Playhead,
): GoalResult {
  return evaluateGoalWatcher(createGoalWatcher(goal, from), run, to);
}
