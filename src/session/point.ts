/**
 * Finds a run's highlight: the event that its scenario is meant to demonstrate (the scenario's
 * `point`).
 */
import { shiftUsOf } from '../scenario/shift';
import { firstMet, fits } from './conditions';
import type { RunView } from './types';

interface Sought {
  readonly revision: number;
  /** Number of events searched so far. */
  seen: number;
  /** The matching event; -1 if none has been found yet. */
  event: number;
  /** True if the highlight's condition can match in this run. */
  readonly fits: boolean;
}

const sought = new WeakMap<RunView, Sought>();

/**
 * Returns the first event that matches the scenario's highlight, or -1 if none has yet or the
 * scenario has no highlight.
 */
export function pointEvent(run: RunView): number {
  const { scenario, revision, trace } = run;
  const { point } = scenario;
  if (point === undefined) return -1;
  let known = sought.get(run);
  if (known?.revision !== revision) {
    known = { revision, seen: 0, event: -1, fits: fits(run, point) };
    sought.set(run, known);
  }
  if (known.fits && known.event < 0 && known.seen < trace.length) {
    const afterMs = (point.afterMs ?? 0) + shiftUsOf(scenario) / 1000;
    known.event = firstMet(run, [{ ...point, afterMs }], known.seen, trace.length)?.event ?? -1;
    known.seen = trace.length;
  }
  return known.event;
}
