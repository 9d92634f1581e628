/** Opens lessons. The lesson player loads on first use. */
import { showNotice } from '../../state/stores/noticeStore';
import type { App } from '../../state/context/appContext';
import { reservePanelWhileLoading } from '../../state/stores/lessonStore';

export const loadLessonPlayer = () => import('./LessonPlayerPanel');

const notifyLoadFailed = (): void =>
  showNotice({ key: 'notice.loadFailed', values: {}, tone: 'alert', way: null });

function trackOpening(app: App, pending: Promise<void>): void {
  reservePanelWhileLoading(app.stores.lesson, pending).catch(notifyLoadFailed);
}

/** Resumes the most recent lesson, or opens the first one. */
export function launchLatestOrFirstLesson(app: App): void {
  trackOpening(
    app,
    loadLessonPlayer().then(({ resumeLatestLesson }) => resumeLatestLesson(app)),
  );
}

/** Opens a built-in lesson at scene `at`, or else at its saved position. */
export function launchLesson(app: App, id: string, at?: number): void {
  trackOpening(
    app,
    loadLessonPlayer().then(({ openCatalogLesson }) => openCatalogLesson(app, id, at)),
  );
}

export async function launchLessonFromUrl(app: App): Promise<void> {
  const url = new URL(window.location.href);
  const opened = loadLessonPlayer().then((part) => part.openLessonFromUrl(app, url));
  await reservePanelWhileLoading(app.stores.lesson, opened).catch(notifyLoadFailed);
}
