/** What the bar's step buttons do: they stop at the steps that Next and Back pass over. */
import { findFirst } from '../../../lib/collections/findFirst';
import { isNarratedStep } from '../../../lessons/sceneSteps';
import { iterateListedSteps } from '../../../narration/outcomes/listedSteps';
import { hasRounds } from '../../../narration/rounds/rounds';
import type { Playhead } from '../../../session/types';
import type { App } from '../../state/context/appContext';
import { canExplore } from '../../state/context/canExplore';
import { getActiveApp, getComparison } from '../../state/context/currentMode';
import { toPosition } from '../../state/player/stepFinders';
import { getLessonStore } from '../../state/stores/lessonStore';
import { presentationStore } from '../../state/stores/presentationStore';
import { goToLessonScene } from '../lesson/control/lessonController';
import { updateLessonProgress } from '../lesson/control/sceneProgress';
import { waitForSceneOpen } from '../lesson/control/waitForSceneOpen';
import { takeDetour } from './lecturePlace';
import { getPendingPresentationStep } from './presentationNavigation';
import { runClickerAction } from './runClickerAction';
import { findStopAhead, findStopBehind, playTo, seekToStop } from './stopNavigation';

/** False where the remote already takes each step, or where a step would answer a question. */
function hasStepsBetweenStops(app: App): boolean {
  const { session, stores } = app;
  const { playing, moving } = stores.player.getState();
  if (playing || moving || presentationStore.getState().dark) return false;
  if (getComparison(app) || stores.time.getState().moveByStep || !canExplore(app)) return false;
  const { active } = getLessonStore(app).getState();
  return active ? active.phase !== 'opens' && !active.page : !hasRounds(session);
}

/** Returns the end of the nearest step that lies between the playhead and `limit` events. */
function findStepWithin({ session }: App, by: 1 | -1, limit: number): Playhead | undefined {
  const { event } = session.playhead;
  const steps = iterateListedSteps(session, event, by);
  const step = findFirst(steps, ({ until }) => by * (until - event) > 0);
  return step && by * (limit - step.until) > 0 ? toPosition(session, step.until) : undefined;
}

/** Returns false if the remote's Next would do the same. */
function playOneStep(app: App): boolean {
  const { session } = app;
  const { active } = getLessonStore(app).getState();
  // A scene without an end cannot be played through.
  const end = active ? active.run?.until : findStopAhead(app);
  if (!end || end.event <= session.playhead.event) return false;
  session.computeTo(end.us, Infinity);
  playTo(app, findStepWithin(app, 1, end.event) ?? end, () => updateLessonProgress(app));
  return true;
}

async function moveForward(app: App): Promise<void> {
  if (!hasStepsBetweenStops(app)) return runClickerAction(app, 'on');
  if (playOneStep(app)) return;
  const { active } = getLessonStore(app).getState();
  const [scenes = [], next] = [active?.loaded.lesson.scenes, (active?.at ?? 0) + 1];
  const playsAtOnce = scenes[next]?.continues && isNarratedStep(scenes, next);
  if (!playsAtOnce || getPendingPresentationStep(app) !== 'scene')
    return runClickerAction(app, 'on');
  goToLessonScene(app, next, null, true);
  await waitForSceneOpen(app);
  const shown = getActiveApp(app);
  // A scene that only adds a text to the picture has no step to play.
  if (getPendingPresentationStep(shown) === 'play')
    takeDetour(shown, 0, () => void moveForward(shown));
}

function moveBack(app: App): void {
  const { active } = getLessonStore(app).getState();
  const start = active ? active.run?.from : findStopBehind(app);
  const step = start && hasStepsBetweenStops(app) && findStepWithin(app, -1, start.event);
  if (!step) return runClickerAction(app, 'back');
  seekToStop(app.session, step);
  app.controls.pause();
}

export const stepForward = (app: App): void => takeDetour(app, 1, () => void moveForward(app));
export const stepBack = (app: App): void => takeDetour(app, 0, () => moveBack(app));
