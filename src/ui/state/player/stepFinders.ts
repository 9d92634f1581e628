/** Finds where a step forward or back leads, as an event count. */
import { findStepEvent } from '../../../narration/steps/stepEvents';
import { findStepAfter, iterateStepsBefore } from '../../../narration/steps/stepList';
import type { RunView } from '../../../session/types';

/** The finder returns null if no step has been simulated yet. It then does not read the same events again. */
export function createStepFinder(run: RunView): (events: number) => number | null {
  let searched = 0;
  return (events) => {
    if (findStepEvent(run, Math.max(events, searched), 1) >= 0)
      return findStepAfter(run, events)?.until ?? null;
    searched = run.trace.length;
    return null;
  };
}

/** Returns the end of the last step that ends before `events` events, or 0. */
export function findStepBehind(run: RunView, events: number): number {
  for (const { until } of iterateStepsBefore(run, events)) if (until < events) return until;
  return 0;
}
