/** What a lesson owns while it is the current mode: its page, its URL and its state. */
import type { LoadedLesson } from '../../../../lessons';
import { toCurrentUrl } from '../../../../lessons/formerStory';
import { getSceneUrl } from '../../../lib/route';
import type { App } from '../../../state/context/appContext';
import type { LessonMode } from '../../../state/modes/modeTransitions';
import { isLessonMode } from '../../../state/modes/modeTransitions';
import type { ActiveLesson } from '../../../state/stores/lessonStore';
import { showNotice } from '../../../state/stores/noticeStore';
import { keepSceneInUrl } from './sceneInUrl';
import { getLessonStore } from '../../../state/stores/lessonStore';

type LessonLocation = Pick<LessonMode<never>, 'page' | 'url'>;

const locations = new WeakMap<LoadedLesson, Partial<LessonLocation>>();

/** Whenever this lesson is open, the page has `url`, so that a reload returns to the lesson. `page` defaults to Learn. */
export function setLessonLocation(lesson: LoadedLesson, location: Partial<LessonLocation>): void {
  locations.set(lesson, location);
}

/** After the lesson has been left, Learn calls `resume`. If something replaced it, so does a notice. */
export function enterLessonMode(
  app: App,
  kind: LessonMode<never>['kind'],
  lesson: LoadedLesson,
  resume: (left: ActiveLesson) => void,
): void {
  const { mode, router } = app;
  const { page = 'learn', url = null } = locations.get(lesson) ?? {};
  // The last scene may hold another student's answer.
  if (router.shown.getState() !== 'learn') router.clear('learn');
  mode.send({ type: 'openLesson', kind, page, url });
  router.show('learn');
  if (url !== null) {
    const here = getSceneUrl(window.location.href);
    const isSame = url === here || url === toCurrentUrl(here);
    const state = { ...(isSame && router.readEntry()), lesson: lesson.lesson.title };
    router.writeUrl(isSame ? 'replace' : 'push', url, state);
    // Homework begins with the student's ID, and its author may hand out what the address bar shows.
    if (kind === 'lesson') mode.onLeave(keepSceneInUrl(app, url));
  }
  mode.onLeave((event) => {
    const { active } = getLessonStore(app).getState();
    getLessonStore(app).setState({ active: null, isExploring: false });
    if (active === null) return;
    const go = (): void => resume(active);
    if (page === 'learn') getLessonStore(app).setState({ resume: go });
    if (event.type === 'hide' && event.cause !== undefined)
      showNotice({
        key: 'lesson.madeRoom',
        values: {},
        tone: 'info',
        way: { key: 'lesson.return', go },
      });
  });
}

/** Closes the lesson, and shows the list of its page. */
export function exitLesson({ mode, modes, router }: App): void {
  const now = mode.getState();
  if (!isLessonMode(now)) return;
  if (now.page === 'simulate') router.returnToSimulate();
  else void modes.navigate({ kind: 'index', view: now.page });
}
