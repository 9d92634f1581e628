/** Describes why a run ended, and determines the time up to which its metrics are computed. */
import type { Micros } from '../engine/protocol';
import { untilUsOf } from '../scenario/shift';
import type { RunEnd, RunView } from './types';

export { GUARD_TEXT, isGuardReason } from '../engine/guards';

const WHY: Readonly<Record<RunEnd['reason'], string>> = {
  until: 'the scenario reached its end time',
  quiet: 'no events were left to process',
  held: 'all remaining events were on hold',
  guardInstant: 'too many events occurred at the same instant',
  guardEvents: 'the run reached the event limit',
  guardMessages: 'too many messages were in flight',
  error: 'the simulator encountered an internal error',
};

export function whyEnded(reason: RunEnd['reason']): string {
  return WHY[reason];
}

/**
 * Returns the time up to which an ended run's metrics count. If the run goes idle before the
 * scenario's end time, its final state (such as split brain) counts until then. `reachedUs` is used
 * if the scenario has no end time.
 */
export function countedUs(
  ended: Pick<RunEnd, 'reason' | 'us'>,
  untilUs: Micros | null,
  reachedUs: Micros,
): Micros {
  const staysAsItIs = ended.reason === 'quiet' || ended.reason === 'held';
  return staysAsItIs ? (untilUs ?? reachedUs) : ended.us;
}

/**
 * Returns the time up to which a run's metrics count, which is the frontier if the run has not
 * ended.
 */
export function countedUsOf({ ended, frontier, scenario }: RunView): Micros {
  if (ended === null) return frontier.us;
  return countedUs(ended, untilUsOf(scenario), frontier.us);
}
