/**
 * Next and Back navigation for presentations, through a lesson's scenes, an exercise's rounds or the key
 * events of another run. The lesson controller decides what each scene shows.
 */
import { HIGHLIGHT_PHRASE_KEY, getKeyEvents } from '../../../narration/key-events/keyEventList';
import { findNextStop, findPreviousStop } from '../../../narration/pacing/presentationStops';
import { hasRounds } from '../../../narration/rounds/rounds';
import { getRunEndUs } from '../../../scenario/editing/commandTimeShift';
import type { Playhead, Session } from '../../../session/types';
import type { App } from '../../state/context/appContext';
import { prefersReducedMotion } from '../../lib/reducedMotion';
import {
  setAnswerRevealed,
  playSceneWithoutAnswering,
  goToLessonScene,
  goToLessonSceneEnd,
} from '../lesson/control/lessonController';
import {
  getLessonTaskState,
  seekAndPause,
  updateLessonProgress,
} from '../lesson/control/sceneProgress';
import type { ActiveLesson } from '../../state/stores/lessonStore';
import { isAwaitingAnswer } from '../../state/stores/lessonStore';
import { isAtRunEnd } from '../../state/player/isAtRunEnd';
import { findNextRound, findPreviousRound, isPlainExercise } from './exerciseRounds';
import { getNextPresentationStep } from './nextPresentationStep';
import type { PresentationStep } from './nextPresentationStep';
import { presentationStore } from './presentationStore';
import { leaveBranchAtStart } from '../../state/actions/branchActions';

/** Virtual time to compute per step while searching for the next key event. */
const SEARCH_STEP_US = 1000;
/** How far ahead to search for the next key event, in simulated time. */
const MAX_KEY_EVENT_SEARCH_US = 60_000_000;
const MAX_STEP_SEARCH_EVENTS = 60_000;
const MAX_TASK_SEARCH_US = 10_000_000;

/**
 * Returns what the Next button will do in the current lesson. Returns null if no lesson is open, in
 * which case Next steps to the next key event.
 */
export function getPendingPresentationStep({ session, stores }: App): PresentationStep | null {
  const { active, isLoading } = stores.lesson.getState();
  if (active === null) return isLoading ? 'wait' : null;
  const isComing = active.onStage !== null && session.scenario !== active.onStage;
  if (isComing) return 'wait';
  const over = active.end !== null || isAtRunEnd(session);
  return getNextPresentationStep(active, { playing: stores.player.getState().playing, over });
}

export async function advancePresentation(app: App): Promise<void> {
  if (clearBlackScreen()) return;
  const step = getPendingPresentationStep(app);
  const { active } = app.stores.lesson.getState();
  if (step === 'wait') return;
  if (isPlainExercise(app)) app.controls.stepToRound(findNextRound);
  else if (active === null) stepThroughRun(app, 1);
  else if (step === 'play') await playToNextStop(app, active);
  else if (step === 'hurry') skipAhead(app, active);
  else if (step === 'reveal') setAnswerRevealed(app, true);
  else if (step === 'scene' || step === 'end') goToLessonScene(app, active.at + 1);
}

/** Goes back one step in the presentation, undoing the last press of Next. */
export function stepPresentationBack(app: App): void {
  if (clearBlackScreen() || leaveBranchAtStart(app)) return;
  const { session, stores } = app;
  const { active } = stores.lesson.getState();
  if (getPendingPresentationStep(app) === 'wait') return;
  if (active === null) {
    if (isPlainExercise(app)) app.controls.stepToRound(findPreviousRound);
    else stepThroughRun(app, -1);
    return;
  }
  const { at, run, loaded, revealed } = active;
  const scene = loaded.lesson.scenes[at];
  const from = run?.from ?? null;
  const { playhead } = session;
  const isMoved = from !== null && (playhead.event > from.event || playhead.us > from.us);
  if (scene === undefined || !isMoved) {
    if (at > 0) goToLessonSceneEnd(app, at - 1);
  } else if (scene.ask !== undefined && revealed) setAnswerRevealed(app, false);
  else {
    const stop = findPreviousLessonStop(session, playhead.event);
    if (scene.task === undefined && stop !== null && stop.event > from.event)
      seekAndPause(app, stop);
    else goToLessonScene(app, at);
    updateLessonProgress(app);
  }
}

/** Moves by one of the scenario's own steps, such as those of a figure, or else by one key event. */
function stepThroughRun({ session, controls }: App, by: 1 | -1): void {
  const { scenario, playhead, commands } = session;
  // After the presenter's own fault, the steps may no longer happen.
  if (!scenario.point?.steps || commands.some(({ origin }) => origin === 'hand'))
    return by > 0 ? controls.keyEventForward() : controls.keyEventBack();
  session.computeTo(getRunEndUs(scenario) ?? MAX_KEY_EVENT_SEARCH_US, MAX_STEP_SEARCH_EVENTS);
  const stops = getKeyEvents(session)
    .all.filter(({ phrase }) => phrase.key === HIGHLIGHT_PHRASE_KEY)
    .map(({ until }) => until);
  const { event } = playhead;
  controls.seekEvent(
    by > 0
      ? (stops.find((stop) => stop > event) ?? event)
      : (stops.findLast((stop) => stop < event) ?? session.trace.countAt(0)),
  );
}

/** Presents lesson scene `at` from its start. */
export function presentLessonScene(app: App, at: number): void {
  clearBlackScreen();
  goToLessonScene(app, at);
}

/** Pauses playback, and blanks or restores the audience's screen. */
export function toggleBlackScreen({ controls }: App): void {
  controls.pause();
  presentationStore.setState(({ dark }) => ({ dark: !dark }));
}

/**
 * Restores the audience's screen. Returns true if the screen was black, in which case the key press
 * should do nothing else.
 */
function clearBlackScreen(): boolean {
  const { dark } = presentationStore.getState();
  if (dark) presentationStore.setState({ dark: false });
  return dark;
}

/**
 * Plays to the next stop or the end of the scene. Jumps there if the user prefers reduced
 * motion.
 */
async function playToNextStop(app: App, activeLesson: ActiveLesson): Promise<void> {
  const { session, stores, controls, frames } = app;
  if (isAwaitingAnswer(activeLesson) && !(await playSceneWithoutAnswering(app))) return;
  if (prefersReducedMotion()) {
    skipAhead(app, activeLesson);
    return;
  }
  const from = session.playhead.event;
  controls.play();
  const off = frames.on('player', () => {
    if (stores.player.getState().playing) {
      const stop = findNextLessonStop(session, from);
      if (stop === null || stop.event > session.playhead.event || isLastStop(app, stop)) return;
      seekAndPause(app, stop);
    }
    off();
  });
}

function getPositionAfter({ trace }: Session, events: number | null): Playhead | null {
  return events === null || events === 0 ? null : { event: events, us: trace.timeUs(events - 1) };
}

/** A lesson stops at key events and, under textbook timing, at the messages of every round. */
function findNextLessonStop(session: Session, events: number): Playhead | null {
  if (hasRounds(session)) return getPositionAfter(session, findNextStop(session, events));
  const keyEvent = getKeyEvents(session).next(events);
  return keyEvent && { event: keyEvent.until, us: keyEvent.us };
}

function findPreviousLessonStop(session: Session, events: number): Playhead | null {
  if (hasRounds(session)) return getPositionAfter(session, findPreviousStop(session, events));
  const keyEvent = getKeyEvents(session).previous(events);
  return keyEvent && { event: keyEvent.until, us: keyEvent.us };
}

/** True if the lesson scene ends with this stop, so that playback stops there anyway. */
function isLastStop({ session, stores }: App, { us, event }: Playhead): boolean {
  const { run = null } = stores.lesson.getState().active ?? {};
  const last = run?.until?.event ?? Infinity;
  return event >= last || us >= (getRunEndUs(session.scenario) ?? Infinity);
}

/**
 * Jumps to the point where playback would have paused. For a lesson task, that is the point where
 * the task is solved.
 */
function skipAhead(app: App, { loaded, at }: ActiveLesson): void {
  const { session, controls } = app;
  const hasTask = loaded.lesson.scenes[at]?.task !== undefined;
  const farUs = session.playhead.us + (hasTask ? MAX_TASK_SEARCH_US : MAX_KEY_EVENT_SEARCH_US);
  const endUs = Math.min(farUs, getRunEndUs(session.scenario) ?? Infinity);
  const isDone = (): boolean =>
    !hasTask ||
    isAtRunEnd(session) ||
    session.playhead.us >= endUs ||
    getLessonTaskState(app)?.solved === true;
  do {
    const stop = computeToNextStop(session, endUs);
    if (stop === null || (!hasTask && isLastStop(app, stop))) session.seekUs(endUs);
    else session.seekEvent(stop.event);
  } while (!isDone());
  controls.pause();
  updateLessonProgress(app);
}

/** Finds the next stop before `endUs`, computing no more of the run than necessary. */
function computeToNextStop(session: Session, endUs: number): Playhead | null {
  const from = session.playhead.event;
  let stop = findNextLessonStop(session, from);
  while (stop === null && session.ended === null && session.frontier.us < endUs) {
    session.computeTo(Math.min(session.frontier.us + SEARCH_STEP_US, endUs), Infinity);
    stop = findNextLessonStop(session, from);
  }
  return stop;
}
