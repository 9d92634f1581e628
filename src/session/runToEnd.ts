/**
 * Runs a scenario without the UI until its end time, or for 10 simulated seconds if it has none.
 */
import type { Algorithm } from '../engine/protocol';
import type { Scenario } from '../scenario/types';
import { untilUsOf } from '../scenario/shift';
import { createSession } from './createSession';
import type { PropertiesOf } from './createSession';
import type { Session } from './types';

/** The end time of a headless run whose scenario has no `untilMs`. */
export const UNTIL_MS_HEADLESS = 10_000;

/** Computes the whole run and leaves the playhead at its end. */
export function runToEnd(
  scenario: Scenario,
  algorithm: Algorithm,
  properties?: PropertiesOf,
): Session {
  const ending = { ...scenario, untilMs: scenario.untilMs ?? UNTIL_MS_HEADLESS };
  const session = createSession(ending, algorithm, undefined, properties);
  session.seekUs(untilUsOf(ending) ?? Infinity);
  return session;
}
