/** Prepares the shown run for a presentation. */
import { scenarioHighlightHooks } from '../../../narration/key-events/keyEventList';
import { isAnswerReached } from '../../../session/exercises/exerciseAnswer';
import type { App } from '../../state/context/appContext';
import { isAtRunEnd } from '../../state/player/isAtRunEnd';
import { pageStore } from '../../state/stores/globalUiStore';
import { presentedRunStore } from '../../state/stores/presentedRunStore';
import { isPlainExercise } from './exerciseRounds';
import { presentedRun } from './presentedRun';
import { isUntouched } from './presentedSteps';
import { computeStart, seekToStop } from './stopNavigation';
import { watchPlace } from './lecturePlace';

/** False if the user has changed the run, or has paused it at a moment to show. */
function shouldRewind(app: App): boolean {
  const { session, stores, mode } = app;
  if (!isUntouched(session)) return false;
  const { playing } = stores.player.getState();
  // The lecturer has usually looked at the answer before.
  if (isPlainExercise(app)) return playing || isAnswerReached(session);
  // A comparison pauses by itself once its faults have played out.
  if (mode.getState().kind === 'comparison') return session.commands.length > 0;
  if (mode.getState().kind !== 'run') return false;
  const { event } = session.playhead;
  const isAtHighlight = scenarioHighlightHooks.getPhrase?.(session, event) !== undefined;
  return playing || event === 0 || isAtHighlight || isAtRunEnd(session);
}

/**
 * Pauses, goes to the beginning of an untouched scenario, and takes over the captions until
 * presentation mode ends. Does nothing if the presentation has already started.
 */
export function startPresenting(app: App): void {
  if (presentedRunStore.getState() !== null || !pageStore.getState().present) return;
  presentedRunStore.setState(presentedRun, true);
  if (shouldRewind(app)) seekToStop(app.session, computeStart(app.session));
  app.controls.pause();
  const stopWatching = watchPlace(app);
  const unsubscribe = pageStore.subscribe(({ present }) => {
    if (present) return;
    presentedRunStore.setState(null, true);
    stopWatching();
    unsubscribe();
  });
}
