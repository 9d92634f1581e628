/**
 * Finds a run's highlight: the event that its scenario is meant to demonstrate (the scenario's
 * `point`).
 */
import { getScenarioTimeShiftUs } from '../../scenario/editing/commandTimeShift';
import { findFirstMatchingEvent, canEventConditionMatch } from './findMatchingEvents';
import type { RunView } from '../types';

interface HighlightSearch {
  readonly revision: number;
  /** Number of events searched so far. */
  seen: number;
  /** The matching event; -1 if none has been found yet. */
  event: number;
}

/** The searches for a run's highlight and for its steps, by step number. */
const searchCache = new WeakMap<RunView, HighlightSearch[]>();

/**
 * Returns the first event that matches the scenario's highlight, or -1 if none has yet or the
 * scenario has no highlight. `step` selects one of the highlight's steps instead, counting from 1.
 */
export function findHighlightEvent(run: RunView, step = 0): number {
  const { scenario, revision, trace } = run;
  const point = scenario.point?.steps?.[step - 1] ?? scenario.point;
  if (point === undefined) return -1;
  const searches = searchCache.get(run) ?? [];
  searchCache.set(run, searches);
  let search = searches[step];
  if (search?.revision !== revision) search = searches[step] = { revision, seen: 0, event: -1 };
  if (search.event < 0 && search.seen < trace.length && canEventConditionMatch(run, point)) {
    const afterMs = (point.afterMs ?? 0) + getScenarioTimeShiftUs(scenario) / 1000;
    search.event =
      findFirstMatchingEvent(run, [{ ...point, afterMs }], search.seen, trace.length)?.event ?? -1;
    search.seen = trace.length;
  }
  return search.event;
}
