/** Opens lessons. The lesson player loads on first use. */
import type { ShelfLesson } from '../../../lessons';
import { notify } from '../../state/stores/noticeStore';
import type { App } from '../../state/context/app';
import { keepFree } from '../../state/stores/lessonStore';

export const loadLessons = () => import('./LessonDock');

const sayFailed = (): void =>
  notify({ key: 'notice.loadFailed', values: {}, tone: 'alert', way: null });

function opening(app: App, going: Promise<void>): void {
  keepFree(app.stores.lesson, going).catch(sayFailed);
}

/** Resumes the most recent lesson, or opens the first one. */
export function learn(app: App): void {
  opening(
    app,
    loadLessons().then(({ goOnLearning }) => goOnLearning(app)),
  );
}

/** Opens a built-in lesson at its saved position. */
export function learnOne(app: App, lesson: ShelfLesson): void {
  opening(
    app,
    loadLessons().then(({ openFromShelf }) => openFromShelf(app, lesson)),
  );
}

/** True if the URL names a lesson. If the URL also contains a run, the run takes precedence. */
export const isOfLesson = ({ hash, search }: Location): boolean =>
  hash.startsWith('#l=') || (hash.length <= 1 && /[?&]lesson=/.test(search));

export async function learnAddressed(app: App): Promise<void> {
  const opened = loadLessons().then((part) => part.openAddressed(app, window.location));
  await keepFree(app.stores.lesson, opened).catch(sayFailed);
}
