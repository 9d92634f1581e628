/** Moves the playhead to where a run is shown before it plays. */
import { getStartEvent, hasRounds } from '../../../narration/rounds';
import type { Session } from '../../../session/types';

export function seekToStart(session: Session): void {
  if (hasRounds(session)) session.computeTo(0, Infinity);
  session.seekEvent(getStartEvent(session));
}
