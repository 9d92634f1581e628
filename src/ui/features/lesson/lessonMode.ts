/** What a lesson owns while it is the current mode: its page, its URL and its state. */
import type { LoadedLesson } from '../../../lessons';
import { writePageUrl } from '../../lib/pageUrl';
import type { App } from '../../state/context/appContext';
import type { LessonMode } from '../../state/modes/modeTransitions';
import { isLessonMode } from '../../state/modes/modeTransitions';
import type { ActiveLesson } from '../../state/stores/lessonStore';
import { showNotice } from '../../state/stores/noticeStore';

type LessonLocation = Pick<LessonMode<never>, 'page' | 'url'>;

const locations = new WeakMap<LoadedLesson, Partial<LessonLocation>>();

/** Whenever this lesson is open, the page has `url`, so that a reload returns to the lesson. `page` defaults to Learn. */
export function setLessonLocation(lesson: LoadedLesson, location: Partial<LessonLocation>): void {
  locations.set(lesson, location);
}

/** True after Back or a reload, and false if the user has just followed the lesson's link. */
export const isReturningTo = ({ lesson }: LoadedLesson): boolean =>
  (window.history.state as { readonly lesson?: string } | null)?.lesson === lesson.title;

/** After the lesson has been left, Learn calls `resume`. If something replaced it, so does a notice. */
export function enterLessonMode(
  { mode, stores, runAccess }: App,
  kind: LessonMode<never>['kind'],
  lesson: LoadedLesson,
  resume: (left: ActiveLesson) => void,
): void {
  const { page = 'learn', url = null } = locations.get(lesson) ?? {};
  runAccess.cancelOpen();
  mode.send({ type: 'openLesson', kind, page, url });
  if (url !== null) {
    const isSame = url === window.location.href;
    const state = { ...(isSame && window.history.state), lesson: lesson.lesson.title };
    writePageUrl(isSame ? 'replace' : 'push', url, state);
  }
  mode.onLeave(({ type }) => {
    const { active } = stores.lesson.getState();
    stores.lesson.setState({ active: null, isExploring: false });
    if (active === null) return;
    const go = (): void => resume(active);
    if (page === 'learn') stores.lesson.setState({ resume: go });
    if (type === 'openRun')
      showNotice({
        key: 'lesson.madeRoom',
        values: {},
        tone: 'info',
        way: { key: 'lesson.return', go },
      });
  });
}

/** Closes the lesson, and shows the list of its page. */
export function exitLesson({ mode, modes }: App): void {
  const now = mode.getState();
  if (!isLessonMode(now)) return;
  if (now.page === 'simulate') mode.send({ type: 'closeLesson' });
  else void modes.followLink(`#${now.page}`);
}
