/** What users can do with an exercise: skip to its answer and switch a convention. */
import { applyConvention } from '../../../scenario/exercise/conventions';
import type { Convention } from '../../../scenario/types';
import { isAnswerReached } from '../../../session/exercises/exerciseAnswer';
import type { App } from '../context/appContext';
import { stepToExerciseEnd } from '../player/stepToExerciseEnd';

export function seekToAnswer({ session, controls }: App): void {
  stepToExerciseEnd(session);
  controls.seekEvent(session.frontier.event);
}

/** Reopens the run with another convention as one undo step, at the same time or at the answer. */
export async function switchConvention(
  app: App,
  convention: Convention,
  value: string | boolean,
): Promise<void> {
  const { session, runAccess } = app;
  const { playhead } = session;
  const wasAtAnswer = isAnswerReached(session);
  const switched = applyConvention(runAccess.content(false).scenario, convention, value);
  const keepsRun = convention.storedIn === 'counting';
  const position = keepsRun ? playhead : { event: 0, us: 0 };
  const opened = await runAccess.openAtPosition(switched, position, 'push', [], 'revise');
  if (opened === null) return;
  const { controls } = opened;
  if (wasAtAnswer) seekToAnswer(opened);
  else if (!keepsRun && playhead.us > 0) controls.seekUs(playhead.us);
  else if (!keepsRun) controls.toStart();
}
