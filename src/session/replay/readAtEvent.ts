/** Reads a run's state at another position, such as its initial state. */
import type { Session } from '../types';

/** Calls `read` with the playhead after `event` events, and then moves the playhead back. */
export function readAtEvent<T>(run: Session, event: number, read: () => T): T {
  const { playhead } = run;
  run.seekEvent(event);
  try {
    return read();
  } finally {
    run.seekEvent(playhead.event);
    if (playhead.us > run.playhead.us) run.seekUs(playhead.us);
  }
}
