/**
 * Checks incrementally whether a run meets a goal, so that the page stays responsive during long
 * runs.
 */
import type { Goal } from '../../../../scenario/types';
import { evaluateGoalWatcher, createGoalWatcher } from '../../../../session/goals/goalEvaluation';
import type { GoalResult } from '../../../../session/goals/goalEvaluation';
import type { Playhead, RunView } from '../../../../session/types';

export interface IncrementalGoalCheck {
  /**
   * Scans up to `events` further events. Returns the result, or null if events remain to be
   * scanned. Call again when the run grows.
   */
  advance(run: RunView, events: number): GoalResult | null;
}

/**
 * Starts checking whether the run meets a goal from the given position. The check becomes invalid
 * if a new command changes the run's history.
 */
export function createIncrementalGoalCheck(goal: Goal, from: Playhead): IncrementalGoalCheck {
  const watch = createGoalWatcher(goal, from);
  let scanned = from.event;
  return {
    advance(run, events) {
      const { frontier, trace } = run;
      const end = Math.min(frontier.event, scanned + events);
      if (end < frontier.event) {
        // Scan all events with the same timestamp together, because the state is only defined after
        // the last one.
        const us = trace.timeUs(end - 1);
        const to = { event: Math.min(trace.countAt(us), frontier.event), us };
        scanned = to.event;
        if (to.event < frontier.event) {
          const partial = evaluateGoalWatcher(watch, run, to);
          return partial.at === null ? null : partial;
        }
      }
      scanned = frontier.event;
      return evaluateGoalWatcher(watch, run, frontier);
    },
  };
}
