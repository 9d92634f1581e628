/**
 * Formats a set of durations in one common unit, for example on a chart axis or in a table column.
 */
import { formatNumber, SECONDS_FROM_US } from './formatNumbersAndTimes';
import { appendTimeUnit } from './timeUnit';

export type DurationUnit = 'ms' | 's';

export const MS_PER_UNIT: Readonly<Record<DurationUnit, number>> = { ms: 1, s: 1000 };

/** Returns the unit that suits the longest of the durations. */
export function chooseDurationUnit(durationsMs: readonly (number | null)[]): DurationUnit {
  return durationsMs.some((ms) => ms !== null && ms * 1000 >= SECONDS_FROM_US) ? 's' : 'ms';
}

/**
 * Formats a duration in the given unit. Short durations get extra decimals in seconds, such as
 * `0.186 s` compared with `61.2 s`.
 */
export function formatDuration(ms: number, unit: DurationUnit, language: string): string {
  if (unit === 'ms') return appendTimeUnit(formatNumber(ms, ms < 10 ? 1 : 0, language), language);
  return `${formatNumber(ms / 1000, ms < 1000 ? 3 : ms < 10_000 ? 2 : 1, language)} s`;
}
