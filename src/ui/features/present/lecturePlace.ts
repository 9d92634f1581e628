/** Remembers where a presentation stood before a rewind or single steps, so that Backspace can return there. */
import { isAfter } from '../../../measure/positions';
import type { Playhead } from '../../../session/types';
import type { App } from '../../state/context/appContext';
import { getActiveApp } from '../../state/context/currentMode';
import type { ActiveLesson } from '../../state/stores/lessonStore';
import { restoreScene } from '../lesson/control/lessonController';
import { seekToStop } from './stopNavigation';
import { getLessonStore } from '../../state/stores/lessonStore';

interface Place {
  /** What is presented. Places can be compared only if these are the same. */
  readonly subject: readonly unknown[];
  readonly lesson: ActiveLesson | null;
  readonly playhead: Playhead;
}

interface Bookmark {
  readonly app: App;
  readonly place: Place;
  /** Where Next was last pressed since the rewind. */
  advancedFrom?: Place;
  /** True if the remote has gone back since, for which some remotes send Backspace. */
  isByRemote?: boolean;
}

/** Whoever steps further than this without the remote is presenting with the step button. */
const MAX_DETOUR_STEPS = 10;

let bookmark: Bookmark | null = null;
let stepsAhead = 0;

/** Returns null in a branch, and while a scene opens. */
function readPlace(app: App): Place | null {
  const shown = getActiveApp(app);
  const { session, stores } = shown;
  const { active: lesson } = getLessonStore(shown).getState();
  if (stores.branch.getState() !== null || lesson?.phase === 'opens') return null;
  // The last slide has no run, and ends the lecture.
  const subject = lesson
    ? [lesson.run && lesson.loaded]
    : [session.scenario, session.commands.length];
  return { subject, lesson, playhead: session.playhead };
}

function isEarlier(a: Place, b: Place): boolean {
  if (a.subject.some((part, index) => part !== b.subject[index])) return false;
  if (a.lesson && b.lesson) {
    if (a.lesson.at !== b.lesson.at) return a.lesson.at < b.lesson.at;
    if (a.lesson.page !== b.lesson.page) return (a.lesson.page ?? 0) < (b.lesson.page ?? 0);
    if (a.lesson.revealed !== b.lesson.revealed) return b.lesson.revealed;
  }
  return isAfter(b.playhead, a.playhead);
}

function isAway(): boolean {
  const place = bookmark && readPlace(bookmark.app);
  if (!bookmark || !place) return false;
  const mayBeAhead = stepsAhead > 0 && stepsAhead <= MAX_DETOUR_STEPS;
  return isEarlier(place, bookmark.place) || (mayBeAhead && isEarlier(bookmark.place, place));
}

/** Must be called before any input that may rewind. */
export function rememberPlace(app: App): void {
  const place = readPlace(app);
  if (place !== null && !isAway()) bookmark = { app, place };
}

/** Keeps the place during a step, even if `move` does what the remote would. */
export function takeDetour(app: App, stepsForward: 0 | 1, move: () => void): void {
  if (readPlace(app) === null) return move();
  if (bookmark?.isByRemote) forgetPlace();
  rememberPlace(app);
  const [{ place }, steps] = [bookmark!, stepsAhead + stepsForward];
  move();
  [bookmark, stepsAhead] = [{ app, place }, steps];
}

export function recordStepBack(app: App): void {
  if (readPlace(app) === null) return;
  stepsAhead = 0;
  rememberPlace(app);
  bookmark!.isByRemote = true;
}

export function forgetPlace(): void {
  [bookmark, stepsAhead] = [null, 0];
}

/** One press of Next corrects a rewind that went too far. A second one resumes the presentation. */
export function recordAdvance(app: App): void {
  const place = readPlace(app);
  if (bookmark === null || place === null) return;
  stepsAhead = 0;
  if (bookmark.advancedFrom && isEarlier(bookmark.advancedFrom, place)) forgetPlace();
  else bookmark.advancedFrom = place;
}

/** Returns false if the presentation is at its place. */
export function returnToPlace(): boolean {
  if (bookmark === null || !isAway()) return false;
  const app = getActiveApp(bookmark.app);
  const { lesson, playhead } = bookmark.place;
  forgetPlace();
  if (lesson && lesson.onStage !== app.session.scenario) void restoreScene(app, lesson, playhead);
  else {
    seekToStop(app.session, playhead);
    getLessonStore(app).setState({ active: lesson });
    app.controls.pause();
  }
  return true;
}

/** Undoes steps, or a click on the leader bar. Returns false if there were none. */
export const returnFromSeek = (): boolean => !bookmark?.isByRemote && returnToPlace();

/** Any key or click may rewind, and playback resumes the presentation. Returns a function that stops watching. */
export function watchPlace(app: App): () => void {
  const listening = new AbortController();
  for (const type of ['keydown', 'pointerdown'])
    window.addEventListener(type, () => rememberPlace(app), {
      capture: true,
      signal: listening.signal,
    });
  const unsubscribe = app.frames.on('after', () => {
    const { player, branch } = getActiveApp(app).stores;
    if (player.getState().playing && branch.getState() === null) forgetPlace();
    return false;
  });
  return () => {
    listening.abort();
    unsubscribe();
    forgetPlace();
  };
}
