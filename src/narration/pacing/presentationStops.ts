/**
 * Finds where "Next key event" and a presentation clicker stop: at key events and, if the algorithm
 * asks for it, at every message or main step. These extra stops are not key events, so the key event
 * numbers that scenarios and lessons store do not depend on them.
 */
import type { RunView } from '../../session/types';
import { getKeyEvents } from '../key-events/keyEventList';
import { findMainStep, stopsAtMainSteps } from './mainSteps';
import { isNotableEvent, isRoutineMessage } from '../key-events/notableEvents';
import { hasRounds } from '../rounds/rounds';

function stopsAtMessages(run: RunView): boolean {
  return hasRounds(run) || run.algorithm.presentation.stopsAtEveryMessage === true;
}

const hasExtraStops = (run: RunView): boolean => stopsAtMessages(run) || stopsAtMainSteps(run);

/** True if the event delivers or drops a message of the election. */
function isMessageStop(run: RunView, event: number): boolean {
  const sent = run.trace.messageOf(event);
  if (sent < 0 || !run.trace.isElectionMessage(sent)) return false;
  return isNotableEvent(run, event) && !isRoutineMessage(run, run.message(sent));
}

function isExtraStop(run: RunView, event: number): boolean {
  if (stopsAtMessages(run) && isMessageStop(run, event)) return true;
  return stopsAtMainSteps(run) && findMainStep(run, event, event + 1) !== null;
}

/**
 * Returns the event count at the first stop after `events` events, or null if none is known. Events
 * before `searchedUpTo` are known not to be extra stops.
 */
export function findNextStop(run: RunView, events: number, searchedUpTo = 0): number | null {
  const keyEvent = getKeyEvents(run).next(events)?.until ?? null;
  const end = hasExtraStops(run) ? (keyEvent ?? run.trace.length) : 0;
  for (let event = Math.max(events, searchedUpTo); event < end; event++)
    if (isExtraStop(run, event)) return event + 1;
  return keyEvent;
}

/** Returns the event count at the last stop before `events` events, or 0 if there is none. */
export function findPreviousStop(run: RunView, events: number): number {
  const keyEvent = getKeyEvents(run).previous(events)?.until ?? 0;
  if (!hasExtraStops(run)) return keyEvent;
  for (let event = events - 2; event >= keyEvent; event--)
    if (isExtraStop(run, event)) return event + 1;
  return keyEvent;
}
