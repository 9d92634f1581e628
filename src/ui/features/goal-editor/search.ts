/**
 * Looks whether a run meets a goal, a stretch at a time, so that the page answers while a long run is looked through.
 * No clock, no React.
 */
import type { Goal } from '../../../scenario/types';
import { judgedBy, watchGoal } from '../../../session/goals';
import type { Judgement } from '../../../session/goals';
import type { Playhead, RunView } from '../../../session/types';

export interface Search {
  /** Looks through so many events more; null: there is more to look at. Asked again, it goes on where the run has grown. */
  goOn(run: RunView, events: number): Judgement | null;
}

/** A fork of the run makes it void. */
export function searchFor(goal: Goal, from: Playhead): Search {
  const watch = watchGoal(goal, from);
  let seen = from.event;
  return {
    goOn(run, events) {
      const { frontier, trace } = run;
      const end = Math.min(frontier.event, seen + events);
      if (end < frontier.event) {
        // All events of one instant are looked at together, because a state is known only after them.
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
