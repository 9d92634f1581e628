/** Converts the milliseconds used in documents to the integer microseconds used in runs. */
import type { Micros } from '../engine/protocol';
import type { Range } from './types';

/** Rounds to the nearest microsecond. */
export function usOf(ms: number): Micros {
  return Math.round(ms * 1000);
}

/** Converts a range to [lo, hi] in microseconds. A single number becomes both ends. */
export function rangeUs(range: Range): readonly [Micros, Micros] {
  return typeof range === 'number' ? [usOf(range), usOf(range)] : [usOf(range[0]), usOf(range[1])];
}
