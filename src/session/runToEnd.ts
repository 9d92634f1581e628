/**
 * Runs a scenario without the UI until its end time, or for 10 simulated seconds if it has none.
 */
import type { Algorithm } from '../engine/protocol';
import type { Scenario } from '../scenario/types';
import { getRunEndUs } from '../scenario/editing/commandTimeShift';
import { createSession } from './createSession';
import type { PropertyLookup } from './createSession';
import type { Session } from './types';

/** The end time of a headless run whose scenario has no `untilMs`. */
export const DEFAULT_HEADLESS_UNTIL_MS = 10_000;

/** Computes the whole run and leaves the playhead at its end. */
export function runToEnd(
  scenario: Scenario,
  algorithm: Algorithm,
  properties?: PropertyLookup,
): Session {
  const ending = { ...scenario, untilMs: scenario.untilMs ?? DEFAULT_HEADLESS_UNTIL_MS };
  const session = createSession(ending, algorithm, undefined, properties);
  session.seekUs(getRunEndUs(ending) ?? Infinity);
  return session;
}
