/** Tells a passing doubt about the leader from a real election. */
import type { ElectionRecord, LeadershipPeriodRecord } from './electionHistory';

/** True if a node only lost sight of the leader: no round began, and no leadership began or ended. */
export function isUncontested(
  { rounds, startEvent, endEvent }: Pick<ElectionRecord, 'rounds' | 'startEvent' | 'endEvent'>,
  { leadershipPeriods }: { readonly leadershipPeriods: readonly LeadershipPeriodRecord[] },
): boolean {
  const isDuring = (event: number | null): boolean =>
    event !== null && event >= startEvent && event <= (endEvent ?? Infinity);
  return (
    rounds === 0 &&
    leadershipPeriods.some((one) => one.fromEvent < startEvent) &&
    !leadershipPeriods.some((one) => isDuring(one.fromEvent) || isDuring(one.toEvent))
  );
}
