/**
 * Finds where "Next key event" stops: at key events and, under textbook timing, at every message of
 * the election.
 */
import { isRoutineMessage } from '../../measure/markNotableEvent';
import type { RunView } from '../../session/types';
import { hasRounds } from '../rounds/rounds';
import { getKeyEvents } from './keyEventList';
import { isNotableEvent } from './notableEvents';

/** True if the event delivers or drops a message of the election. */
export function endsElectionMessage(run: RunView, event: number): boolean {
  const sent = run.trace.messageOf(event);
  if (sent < 0 || !run.trace.isElectionMessage(sent)) return false;
  return isNotableEvent(run, event) && !isRoutineMessage(run.algorithm, run.message(sent));
}

/**
 * Returns the event count at the first stop after `events` events, or null if none is known. Events
 * before `searchedUpTo` are known not to end a message of the election.
 */
export function findNextStop(run: RunView, events: number, searchedUpTo = 0): number | null {
  const keyEvent = getKeyEvents(run).next(events)?.until ?? null;
  const end = hasRounds(run) ? (keyEvent ?? run.trace.length) : 0;
  for (let event = Math.max(events, searchedUpTo); event < end; event++)
    if (endsElectionMessage(run, event)) return event + 1;
  return keyEvent;
}

/** Returns the event count at the last stop before `events` events, or 0 if there is none. */
export function findPreviousStop(run: RunView, events: number): number {
  const keyEvent = getKeyEvents(run).previous(events)?.until ?? 0;
  if (!hasRounds(run)) return keyEvent;
  for (let event = events - 2; event >= keyEvent; event--)
    if (endsElectionMessage(run, event)) return event + 1;
  return keyEvent;
}
