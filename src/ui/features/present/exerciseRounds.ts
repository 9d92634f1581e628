/** Steps through a presented exercise: the question, each round in which something happens, the answer. */
import { getRoundNumber, getStartEvent } from '../../../narration/rounds/rounds';
import { isQuestion } from '../../../session/exercises/exerciseAnswer';
import type { RunView, Session } from '../../../session/types';
import type { App } from '../../state/context/appContext';

/** A lesson, a comparison and a counterexample have steps of their own. */
export function isPlainExercise({ mode, session }: App): boolean {
  return ['exercise', 'run'].includes(mode.getState().kind) && isQuestion(session.scenario);
}

export function isAtQuestion(run: RunView): boolean {
  return run.playhead.us === 0 && run.playhead.event <= getStartEvent(run);
}

/** Returns the round of the next event, or null if there is none. */
export function findNextRound(session: Session): number | null {
  const { event, us } = session.playhead;
  if (event === session.trace.length) {
    if (!session.stepForward()) return null;
    session.seekEvent(event);
    if (session.playhead.us < us) session.seekUs(us);
  }
  return getRoundNumber(session.trace.timeUs(event));
}

/** Returns the last round before the current one that has an event, or 0 for the question. */
export function findPreviousRound({ trace, playhead }: Session): number {
  const current = getRoundNumber(playhead.us);
  for (let event = playhead.event - 1; event >= 0; event--) {
    const round = getRoundNumber(trace.timeUs(event));
    if (round < current) return round;
  }
  return 0;
}
