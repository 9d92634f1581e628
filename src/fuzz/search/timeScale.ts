/** The durations from which the search derives its times, so that it works at any time scale. */
import type { RunSpec } from '../../engine/types/runSpec';
import { listDurationsMs } from '../randomCluster';

export interface TimeScale {
  /** The longest time to detect a failure. */
  readonly detectionMs: number;
  /** The shortest and longest of the algorithm's timeouts and periods. */
  readonly shortestMs: number;
  readonly longestMs: number;
}

export function getTimeScale({ algorithm, given, params }: RunSpec): TimeScale {
  const detectionMs = Math.max(1, algorithm.presentation.periods(params).detectionUs / 1000);
  const durations = [detectionMs, ...listDurationsMs(algorithm, given)].filter((ms) => ms > 0);
  return { detectionMs, shortestMs: Math.min(...durations), longestMs: Math.max(...durations) };
}
