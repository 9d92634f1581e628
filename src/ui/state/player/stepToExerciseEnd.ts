/** Moves the playhead to the last event of an exercise, which has no end time. */
import type { Session } from '../../../session/types';

/** An exercise ends by itself long before this limit, which only bounds the work. */
export const MAX_EXERCISE_EVENTS = 100_000;

export function stepToExerciseEnd(session: Session): void {
  // Computing up to a time would stretch the leader bar far past the last event.
  session.seekEvent(session.frontier.event);
  for (let step = 0; step < MAX_EXERCISE_EVENTS && session.stepForward(); step++);
}
