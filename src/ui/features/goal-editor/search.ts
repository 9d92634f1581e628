/**
 * Checks incrementally whether a run meets a goal, so that the page stays responsive during long
 * runs.
 */
import type { Goal } from '../../../scenario/types';
import { judgedBy, watchGoal } from '../../../session/goals';
import type { Judgement } from '../../../session/goals';
import type { Playhead, RunView } from '../../../session/types';

export interface Search {
  /**
   * Scans `events` more events. Returns null if there are more to scan. Later calls continue as the
   * run grows.
   */
  goOn(run: RunView, events: number): Judgement | null;
}

/** The search becomes invalid when the run is forked. */
export function searchFor(goal: Goal, from: Playhead): Search {
  const watch = watchGoal(goal, from);
  let seen = from.event;
  return {
    goOn(run, events) {
      const { frontier, trace } = run;
      const end = Math.min(frontier.event, seen + events);
      if (end < frontier.event) {
        // Scan all events with the same timestamp together, because the state is only defined after
        // the last one.
        const us = trace.timeUs(end - 1);
        const to = { event: Math.min(trace.countAt(us), frontier.event), us };
        seen = to.event;
        if (to.event < frontier.event) {
          const so = judgedBy(watch, run, to);
          return so.at === null ? null : so;
        }
      }
      seen = frontier.event;
      return judgedBy(watch, run, frontier);
    },
  };
}
