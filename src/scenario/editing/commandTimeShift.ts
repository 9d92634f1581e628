/**
 * Implements `shiftMs`, which delays all scripted commands and the end of the run by a random
 * offset. Without it, a fault would hit the same point of the heartbeat cycle in every run and bias
 * batch results. The offset depends only on the seed and the range, so compared clusters get the
 * same one.
 */
import type { Command, Micros } from '../../engine/protocol';
import type { Scenario } from '../types';
import { RandomStream } from '../../lib/seededRandomStream';
import { DEFAULT_SEED } from '../defaultSettings';
import { rangeMsToUs, msToUs } from '../parsing/timeUnits';

/**
 * Returns the offset by which this seed delays the commands and the end of the run. It is 0 without
 * `shiftMs`.
 */
export function getScenarioTimeShiftUs({ shiftMs = 0, seed }: Scenario): Micros {
  const [loUs, hiUs] = rangeMsToUs(shiftMs);
  if (loUs === hiUs) return loUs;
  return new RandomStream(`${seed ?? DEFAULT_SEED}/shift`).between(loUs, hiUs);
}

/** Returns the shifted end time of the run, or null if the scenario has no `untilMs`. */
export function getRunEndUs(scenario: Scenario): Micros | null {
  const { untilMs } = scenario;
  return untilMs === undefined ? null : msToUs(untilMs) + getScenarioTimeShiftUs(scenario);
}

/** Only scripted commands are shifted. User commands keep the time at which they were issued. */
export function getCommandTimeShiftUs({ origin }: Command, shiftUs: Micros): Micros {
  return origin === 'hand' ? 0 : shiftUs;
}
