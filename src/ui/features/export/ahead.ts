/** What is asked of a run may lie after what is known of it. */
import type { Micros } from '../../../engine/protocol';
import type { Session } from '../../../session/types';

/** More than this is nobody kept waiting for. */
const EVENTS_MAX = 100_000;

/** Computes a run on for as long as `read` looks at it; afterwards no more is known, and shown, than before. */
export function lookAhead<T>(session: Session, toUs: Micros, read: () => T): T {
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
