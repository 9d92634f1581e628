/** Moves the playhead to where a run is shown before it plays. */
import { getStartEvent, hasRounds } from '../../../narration/rounds/rounds';
import type { Session } from '../../../session/types';

export function seekToStart(session: Session): void {
  if (hasRounds(session)) session.computeTo(0, Infinity);
  session.seekEvent(getStartEvent(session));
}

/** Moves a playhead that is at a position's event on to its time, without running the next event. */
export function advanceToTimeOf(session: Session, { us = 0 }: { readonly us?: number } = {}): void {
  if (session.playhead.us < us) session.advanceTo(us, 0);
}

/** Moves a playhead that lies before an exercise's initial state, where logs are still empty, to it. */
export function skipStartupEvents(session: Session): void {
  if (!hasRounds(session) || session.playhead.us > 0) return;
  session.computeTo(0, Infinity);
  if (session.playhead.event < getStartEvent(session)) seekToStart(session);
}
