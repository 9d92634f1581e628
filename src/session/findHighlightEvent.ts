/**
 * Finds a run's highlight: the event that its scenario is meant to demonstrate (the scenario's
 * `point`).
 */
import { getScenarioTimeShiftUs } from '../scenario/commandTimeShift';
import { findFirstMatchingEvent, canEventConditionMatch } from './findMatchingEvents';
import type { RunView } from './types';

interface HighlightSearch {
  readonly revision: number;
  /** Number of events searched so far. */
  seen: number;
  /** The matching event; -1 if none has been found yet. */
  event: number;
  /** True if the highlight's condition can match in this run. */
  readonly isApplicable: boolean;
}

const searchCache = new WeakMap<RunView, HighlightSearch>();

/**
 * Returns the first event that matches the scenario's highlight, or -1 if none has yet or the
 * scenario has no highlight.
 */
export function findHighlightEvent(run: RunView): number {
  const { scenario, revision, trace } = run;
  const { point } = scenario;
  if (point === undefined) return -1;
  let search = searchCache.get(run);
  if (search?.revision !== revision) {
    search = { revision, seen: 0, event: -1, isApplicable: canEventConditionMatch(run, point) };
    searchCache.set(run, search);
  }
  if (search.isApplicable && search.event < 0 && search.seen < trace.length) {
    const afterMs = (point.afterMs ?? 0) + getScenarioTimeShiftUs(scenario) / 1000;
    search.event =
      findFirstMatchingEvent(run, [{ ...point, afterMs }], search.seen, trace.length)?.event ?? -1;
    search.seen = trace.length;
  }
  return search.event;
}
