/** Converts the milliseconds used in documents to the integer microseconds used in runs. */
import type { Micros, NumberOrRange } from '../../engine/protocol';

/** Converts milliseconds to microseconds, rounding to the nearest microsecond. */
export function msToUs(ms: number): Micros {
  return Math.round(ms * 1000);
}

/** Converts a range to [lo, hi] in microseconds. A single number becomes both ends. */
export function rangeMsToUs(range: NumberOrRange): readonly [Micros, Micros] {
  return typeof range === 'number'
    ? [msToUs(range), msToUs(range)]
    : [msToUs(range[0]), msToUs(range[1])];
}
