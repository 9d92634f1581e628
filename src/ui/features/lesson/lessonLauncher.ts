/** Opens lessons. The lesson player loads on first use. */
import { formatShortLink } from '../../../scenario/shortLinks';
import { notifyLoadFailed } from '../../state/stores/noticeStore';
import type { App } from '../../state/context/appContext';
import { reservePanelWhileLoading } from '../../state/stores/lessonStore';

export const loadLessonPlayer = () => import('./LessonPlayerPanel');

/** Opens the lesson to continue with, or the syllabus once all lessons are complete. */
export function launchLessonToContinue({ modes }: App): void {
  import('../../state/catalog/syllabusProgress')
    .then(({ findTopicToContinue }) => {
      const id = findTopicToContinue()?.lesson.id;
      return modes.followLink(id === undefined ? '#learn' : formatShortLink('lesson', id));
    })
    .catch(notifyLoadFailed);
}

/** Opens a built-in lesson at scene `at`. */
export function launchLessonScene(app: App, id: string, at: number): void {
  const opened = loadLessonPlayer().then(({ openCatalogLesson }) => openCatalogLesson(app, id, at));
  reservePanelWhileLoading(app.stores.lesson, opened).catch(notifyLoadFailed);
}

export async function launchLessonFromUrl(app: App): Promise<void> {
  const url = new URL(window.location.href);
  const opened = loadLessonPlayer().then((part) => part.openLessonFromUrl(app, url));
  await reservePanelWhileLoading(app.stores.lesson, opened).catch(notifyLoadFailed);
}
