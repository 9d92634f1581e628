/** The time with no established leader, which lessons and assignments can name. */
import type { Micros } from '../../engine/protocol';
import type { LeadershipPeriod } from '../types';
import type { TimeSpan } from '../statusHistory';

/**
 * Returns the sorted time ranges before `endUs` with no established leader. Leadership periods must
 * be sorted by start time.
 */
export function findLeaderlessSpans(
  leadershipPeriods: readonly Pick<LeadershipPeriod, 'fromUs' | 'toUs'>[],
  endUs: Micros,
): readonly TimeSpan[] {
  const spans: TimeSpan[] = [];
  /** All time before this either had a leader or is already in `spans`. */
  let coveredUs = 0;
  for (const { fromUs, toUs } of leadershipPeriods) {
    if (fromUs > coveredUs) spans.push({ fromUs: coveredUs, toUs: fromUs });
    coveredUs = Math.max(coveredUs, toUs ?? endUs);
  }
  if (coveredUs < endUs) spans.push({ fromUs: coveredUs, toUs: endUs });
  return spans;
}

/** Returns the total duration of the disjoint `spans` between `fromUs` and `toUs`. */
export function sumSpansInRange(spans: readonly TimeSpan[], fromUs: Micros, toUs: Micros): Micros {
  return spans.reduce(
    (total, span) => total + Math.max(0, Math.min(span.toUs, toUs) - Math.max(span.fromUs, fromUs)),
    0,
  );
}
