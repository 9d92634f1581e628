/** Formats durations that are read side by side, such as a chart's axis or a table's column, in one unit. */
import { formatNumber, SECONDS_FROM_US } from './formatNumbersAndTimes';

export type DurationUnit = 'ms' | 's';

export const MS_PER_UNIT: Readonly<Record<DurationUnit, number>> = { ms: 1, s: 1000 };

/** Returns the unit that suits the longest of the durations. */
export function chooseDurationUnit(durationsMs: readonly (number | null)[]): DurationUnit {
  return durationsMs.some((ms) => ms !== null && ms * 1000 >= SECONDS_FROM_US) ? 's' : 'ms';
}

/** Short durations keep their precision in seconds: `0.186 s` beside `61.2 s`. */
export function formatDuration(ms: number, unit: DurationUnit, language: string): string {
  if (unit === 'ms') return `${formatNumber(ms, ms < 10 ? 1 : 0, language)} ms`;
  return `${formatNumber(ms / 1000, ms < 1000 ? 3 : ms < 10_000 ? 2 : 1, language)} s`;
}
