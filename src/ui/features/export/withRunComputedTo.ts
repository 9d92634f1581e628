/** Lets an export read a range of the run that has not been computed yet. */
import type { Micros } from '../../../engine/protocol';
import type { Session } from '../../../session/types';

/**
 * The maximum number of events to simulate for an export, which limits how long the page can be
 * blocked.
 */
const EVENTS_MAX = 100_000;

/**
 * Computes the run up to `toUs` for the duration of `read`, then discards the extra events so that
 * the UI does not show them.
 */
export function withRunComputedTo<T>(session: Session, toUs: Micros, read: () => T): T {
  const { frontier } = session;
  session.computeTo(toUs, EVENTS_MAX);
  try {
    return read();
  } finally {
    if (session.frontier.event > frontier.event || session.frontier.us > frontier.us) {
      session.forgetFrom(frontier);
    }
  }
}
