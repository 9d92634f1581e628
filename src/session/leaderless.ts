/**
 * Computes the time with no established leader, from which the downtime of each election and of the
 * whole run is derived.
 */
import type { Micros } from '../engine/protocol';
import type { Reign } from './types';

/** A time range that includes `fromUs` and excludes `toUs`. */
export interface Span {
  readonly fromUs: Micros;
  readonly toUs: Micros;
}

/**
 * Returns the sorted time ranges before `endUs` with no established leader. Leadership periods must
 * be sorted by start time.
 */
export function leaderlessSpans(
  reigns: readonly Pick<Reign, 'fromUs' | 'toUs'>[],
  endUs: Micros,
): readonly Span[] {
  const spans: Span[] = [];
  /** All time before this either had a leader or is already in `spans`. */
  let knownUs = 0;
  for (const { fromUs, toUs } of reigns) {
    if (fromUs > knownUs) spans.push({ fromUs: knownUs, toUs: fromUs });
    knownUs = Math.max(knownUs, toUs ?? endUs);
  }
  if (knownUs < endUs) spans.push({ fromUs: knownUs, toUs: endUs });
  return spans;
}

/**
 * Returns the total duration of `spans` between `fromUs` and `toUs`. The spans must be sorted and
 * disjoint.
 */
export function sharedUs(spans: readonly Span[], fromUs: Micros, toUs: Micros): Micros {
  let low = 0;
  let high = spans.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((spans[middle] as Span).toUs <= fromUs) low = middle + 1;
    else high = middle;
  }
  let total = 0;
  for (let span = spans[low]; span !== undefined && span.fromUs < toUs; span = spans[++low]) {
    total += Math.min(span.toUs, toUs) - Math.max(span.fromUs, fromUs);
  }
  return total;
}
