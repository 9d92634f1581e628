/** Describes why a run ended, and determines the time up to which its metrics are computed. */
import type { Micros } from '../engine/protocol';
import { getRunEndUs } from '../scenario/editing/commandTimeShift';
import type { RunEndInfo, RunView } from './types';

export { RUN_LIMIT_TEXT, isRunLimitReason } from '../engine/runLimits';

const END_REASON_TEXT: Readonly<Record<RunEndInfo['reason'], string>> = {
  until: 'the end time was reached',
  quiet: 'no events were left to process',
  held: 'all remaining events were on hold',
  guardInstant: 'too many events occurred at the same instant',
  guardEvents: 'the run reached the event limit',
  guardMessages: 'too many messages were in flight',
  error: 'the simulator encountered an internal error',
  programError: 'the program has an error',
};

export function describeRunEndReason(reason: RunEndInfo['reason']): string {
  return END_REASON_TEXT[reason];
}

/**
 * Returns the time up to which a finished run's metrics are measured. If the run becomes idle
 * early, its final state counts until the scenario's end time. Without an end time, `reachedUs` is
 * used.
 */
export function getMetricsEndUs(
  ended: Pick<RunEndInfo, 'reason' | 'us'>,
  untilUs: Micros | null,
  reachedUs: Micros,
): Micros {
  const isIdle = ended.reason === 'quiet' || ended.reason === 'held';
  return isIdle ? (untilUs ?? reachedUs) : ended.us;
}

/**
 * Returns the time up to which a run's metrics count. If the run has not ended, that is how far it
 * has been simulated.
 */
export function getRunMetricsEndUs({ ended, frontier, scenario }: RunView): Micros {
  if (ended === null) return frontier.us;
  return getMetricsEndUs(ended, getRunEndUs(scenario), frontier.us);
}
