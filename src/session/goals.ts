/**
 * Evaluates whether and where a time range of a run meets a goal. `watchGoal` is incremental and
 * can be queried repeatedly as the run grows; `evaluateGoal` evaluates once. Most goals stay met
 * once reached, but `not` and `atMost` can be decided only at the end of the range.
 */
import type { Micros } from '../engine/protocol';
import { usOf } from '../scenario/assemble';
import type { Condition, FigureGoal, Goal, Lasting } from '../scenario/types';
import { firstMet, nodesOf } from './conditions';
import { countsUp, figureAt, figureOver } from './figures';
import type { Counted } from './figures';
import type { Looked } from './instants';
import { spansOf } from './lasting';
import type { Playhead, RunView } from './types';

/** The run data needed to evaluate goals. */
export type Judged = Looked & Counted;

/** The result of evaluating a goal over a time range. */
export interface Judgement {
  readonly met: boolean;
  /**
   * The playhead position just after the goal was met. Null if it was not met, or can be decided
   * only at the end.
   */
  readonly at: Playhead | null;
}

/**
 * Tracks a goal incrementally as the run grows. A fork invalidates the watcher, so create a new
 * one.
 */
export interface GoalWatch {
  /**
   * Returns the position, up to `to`, at which the goal was met. Null if it is not met by then, or
   * can be decided only at the end.
   */
  metBy(run: Judged, to: Playhead): Playhead | null;
  /** True if the goal holds for the range that ends at `to`. */
  holds(run: Judged, to: Playhead): boolean;
}

/** True if the goal is a state that must last for a duration, rather than a single event. */
export function isLasting(goal: Condition | Lasting): goal is Lasting {
  return 'forMs' in goal;
}

/**
 * True if the goal is met at a specific time and can be waited for; false if it can be decided only
 * at the end of a range.
 */
export function isAwaited(run: Pick<RunView, 'algorithm'>, goal: Goal): boolean {
  const isOf = (one: Goal): boolean => isAwaited(run, one);
  if ('all' in goal) return goal.all.every(isOf);
  if ('any' in goal) return goal.any.every(isOf);
  if ('then' in goal) return goal.then.every(isOf);
  if ('figure' in goal) return goal.atMost === undefined && countsUp(run, goal.figure);
  return !('not' in goal);
}

const isBefore = (a: Playhead, b: Playhead): boolean =>
  a.event < b.event || (a.event === b.event && a.us < b.us);

/**
 * Creates a watcher that calls `search` as the run grows, and keeps the first position that it
 * finds.
 */
function awaited(look: (run: Judged, to: Playhead) => Playhead | null): GoalWatch {
  let found: Playhead | null = null;
  const metBy: GoalWatch['metBy'] = (run, to) => {
    found ??= look(run, to);
    return found === null || isBefore(to, found) ? null : found;
  };
  return { metBy, holds: (run, to) => metBy(run, to) !== null };
}

function watchCondition(condition: Condition, from: Playhead): GoalWatch {
  let seen = from.event;
  return awaited((run, to) => {
    if (to.event <= seen) return null;
    const met = firstMet(run, [condition], seen, to.event, from.event);
    seen = to.event;
    return met && { event: met.event + 1, us: run.trace.timeUs(met.event) };
  });
}

function watchLasting(goal: Lasting, from: Playhead): GoalWatch {
  const forUs = usOf(goal.forMs);
  return awaited((run, to) => {
    for (const span of spansOf(run, goal.when, nodesOf(goal), to.us)) {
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
function leastOf(low: number, high: number, isMet: (value: number) => boolean): number {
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
function whereGrown(
  run: Judged,
  figure: string,
  wanted: number,
  from: Playhead,
  to: Playhead,
): Playhead | null {
  const isMet = (place: Playhead): boolean => (figureAt(run, figure, place) ?? -1) >= wanted;
  if (!isMet(to)) return null;
  const timeOf = (event: number): Micros =>
    event <= from.event ? from.us : Math.min(run.trace.timeUs(event - 1), to.us);
  const after = (event: number): Playhead => ({ event, us: timeOf(event) });
  const event =
    to.event > from.event && isMet(after(to.event))
      ? leastOf(from.event, to.event, (one) => isMet(after(one)))
      : to.event + 1;
  const endUs = event > to.event ? to.us : timeOf(event);
  const between = (us: Micros): Playhead => ({ event: event - 1, us });
  if (!isMet(between(endUs))) return after(event);
  return between(leastOf(timeOf(event - 1), endUs, (us) => isMet(between(us))));
}

function watchFigure(goal: FigureGoal, from: Playhead): GoalWatch {
  const { figure, atLeast = 0, atMost = Infinity } = goal;
  let before: number | null = null;
  const growing = awaited((run, to) => {
    if (atLeast === 0) return from;
    before ??= figureAt(run, figure, from) ?? 0;
    return whereGrown(run, figure, before + atLeast, from, to);
  });
  return {
    metBy: (run, to) => (isAwaited(run, goal) ? growing.metBy(run, to) : null),
    holds: (run, to) => {
      const value = figureOver(run, figure, from, to);
      return value !== null && value >= atLeast && value <= atMost;
    },
  };
}

/** Watches goals in order, searching for each from the position where the previous one was met. */
function watchThen(goals: readonly Goal[], from: Playhead): GoalWatch {
  const watches: GoalWatch[] = [];
  /**
   * Returns the position at which the first `count` goals had been met, or null if they have not.
   */
  const past = (count: number, run: Judged, to: Playhead): Playhead | null => {
    let place: Playhead | null = from;
    for (let at = 0; at < count; at++) {
      const watch: GoalWatch = (watches[at] ??= watchGoal(goals[at] as Goal, place));
      place = watch.metBy(run, to);
      if (place === null) return null;
    }
    return place;
  };
  return {
    metBy: (run, to) => past(goals.length, run, to),
    holds: (run, to) => {
      const last = goals.length - 1;
      const place = past(last, run, to);
      if (place === null) return false;
      return (watches[last] ??= watchGoal(goals[last] as Goal, place)).holds(run, to);
    },
  };
}

function watchAll(goals: readonly Goal[], from: Playhead): GoalWatch {
  const watches = goals.map((goal) => watchGoal(goal, from));
  return {
    metBy: (run, to) => {
      let latest: Playhead | null = from;
      for (const watch of watches) {
        const place = watch.metBy(run, to);
        if (place === null) return null;
        if (isBefore(latest, place)) latest = place;
      }
      return latest;
    },
    holds: (run, to) => watches.every((watch) => watch.holds(run, to)),
  };
}

function watchAny(goals: readonly Goal[], from: Playhead): GoalWatch {
  const watches = goals.map((goal) => watchGoal(goal, from));
  return {
    metBy: (run, to) => {
      let first: Playhead | null = null;
      for (const watch of watches) {
        const place = watch.metBy(run, first ?? to);
        if (place !== null && (first === null || isBefore(place, first))) first = place;
      }
      return first;
    },
    holds: (run, to) => watches.some((watch) => watch.holds(run, to)),
  };
}

/** Creates a watcher for a goal, starting at `from`. */
export function watchGoal(goal: Goal, from: Playhead): GoalWatch {
  if ('all' in goal) return watchAll(goal.all, from);
  if ('any' in goal) return watchAny(goal.any, from);
  if ('then' in goal) return watchThen(goal.then, from);
  if ('not' in goal) {
    const watch = watchGoal(goal.not, from);
    return { metBy: () => null, holds: (run, to) => !watch.holds(run, to) };
  }
  if ('figure' in goal) return watchFigure(goal, from);
  return isLasting(goal) ? watchLasting(goal, from) : watchCondition(goal, from);
}

/** Returns a watcher's result for the range that ends at `to`. */
export function judgedBy(watch: GoalWatch, run: Judged, to: Playhead): Judgement {
  const at = watch.metBy(run, to);
  return { met: at !== null || watch.holds(run, to), at };
}

/**
 * Evaluates a goal over the range from `from` to `to`. The run must already be computed that far.
 */
export function judgeGoal(run: Judged, goal: Goal, from: Playhead, to: Playhead): Judgement {
  return judgedBy(watchGoal(goal, from), run, to);
}
