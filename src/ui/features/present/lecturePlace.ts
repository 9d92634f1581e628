/** Remembers where a presentation stood before a rewind, so that Backspace can return there. */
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

let bookmark: Bookmark | null = null;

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
    if (a.lesson.revealed !== b.lesson.revealed) return b.lesson.revealed;
  }
  return isAfter(b.playhead, a.playhead);
}

function isRewound(): boolean {
  if (bookmark === null) return false;
  const place = readPlace(bookmark.app);
  return place !== null && isEarlier(place, bookmark.place);
}

/** Must be called before any input that may rewind. */
export function rememberPlace(app: App): void {
  const place = readPlace(app);
  if (place !== null && !isRewound()) bookmark = { app, place };
}

export function recordStepBack(app: App): void {
  rememberPlace(app);
  if (bookmark !== null) bookmark.isByRemote = true;
}

export function forgetPlace(): void {
  bookmark = null;
}

/** One press of Next corrects a rewind that went too far. A second one resumes the presentation. */
export function recordAdvance(app: App): void {
  const place = readPlace(app);
  if (bookmark === null || place === null) return;
  if (bookmark.advancedFrom && isEarlier(bookmark.advancedFrom, place)) forgetPlace();
  else bookmark.advancedFrom = place;
}

export function undoRewind(): void {
  if (bookmark === null || !isRewound()) return;
  const app = getActiveApp(bookmark.app);
  const { lesson, playhead } = bookmark.place;
  forgetPlace();
  if (lesson && lesson.onStage !== app.session.scenario)
    return void restoreScene(app, lesson, playhead);
  seekToStop(app.session, playhead);
  getLessonStore(app).setState({ active: lesson });
  app.controls.pause();
}

/** Undoes a look at an earlier moment, such as a click on the leader bar. Returns false if there was none. */
export function returnFromSeek(): boolean {
  if (bookmark?.isByRemote || !isRewound()) return false;
  undoRewind();
  return true;
}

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
