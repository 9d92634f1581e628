/**
 * A node's monotonic clock and wall clock. The monotonic clock never jumps: local = base + dt +
 * floor(dt * ppm / 10^6), in whole microseconds. It is rebased at each rate change so that the
 * products stay below 2^53 for four hours. The wall clock runs at the same rate with an offset that
 * can be set.
 */
import type { Micros } from '../protocol';

const MILLION = 1_000_000;

/**
 * The state of a node's clock. At simulation time `trueUs`, its monotonic clock reads `localUs`.
 */
export interface NodeClock {
  readonly trueUs: Micros;
  readonly localUs: Micros;
  /** Offset of the wall clock from the monotonic clock. Negative if the wall clock is behind. */
  readonly aheadUs: Micros;
  /** Clock drift in parts per million, between -500,000 and 500,000. */
  readonly ppm: number;
}

export function toLocalTime(clock: NodeClock, trueUs: Micros): Micros {
  const dt = trueUs - clock.trueUs;
  if (clock.ppm === 0) return clock.localUs + dt;
  return clock.localUs + dt + Math.floor((dt * clock.ppm) / MILLION);
}

/**
 * Returns the earliest simulation time, not before `nowUs`, at which the node's clock reads at
 * least `localDue`.
 */
export function toSimulationDueTime(clock: NodeClock, localDue: Micros, nowUs: Micros): Micros {
  const wanted = localDue - clock.localUs;
  let due = clock.trueUs + wanted;
  if (clock.ppm !== 0) {
    due = clock.trueUs + Math.floor((wanted * MILLION) / (MILLION + clock.ppm)) - 2;
    while (toLocalTime(clock, due) < localDue) due++;
  }
  return due > nowUs ? due : nowUs;
}
