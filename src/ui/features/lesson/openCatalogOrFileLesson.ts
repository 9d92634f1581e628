/** Opens lessons from saved progress, the built-in catalog or a file. */
import type { LoadedLesson } from '../../../lessons';
import { encodeLessonLink, loadBuiltInLesson, readLessonText } from '../../../lessons';
import type { Result } from '../../../scenario/types';
import { getUrlWithFragment } from '../../lib/pageUrl';
import { builtInLessons } from '../../state/catalog/lessons.precomputed';
import { showNotice } from '../../state/stores/noticeStore';
import type { LoadError } from '../../state/stores/globalUiStore';
import { pageStore } from '../../state/stores/globalUiStore';
import type { App } from '../../state/context/appContext';
import { showDocumentWarnings } from '../../state/persistence/runOpenedNotices';
import { setLessonUrl } from './lessonMode';
import { startLesson } from './openLessonInstance';
import { findLessonToContinue, lessonProgressStore } from '../../state/stores/lessonProgress';

/** Opens a lesson at its saved position, or at its start if it is finished or new. */
function resumeLesson(app: App, loaded: LoadedLesson, id: string): Promise<void> {
  const progress = lessonProgressStore.getState().places.find((place) => place.id === id);
  // An instance has fewer scenes than its template if the template has pools.
  const sceneCount = progress?.key === undefined ? loaded.scenes.length : progress.of;
  if (progress === undefined || progress.at >= sceneCount)
    return startLesson(app, loaded, { id, at: 0 });
  return startLesson(app, loaded, progress, progress.key);
}

/** Opens a built-in lesson at scene `at`, or else at its saved position. */
export async function openCatalogLesson(app: App, id: string, at?: number): Promise<void> {
  try {
    const loaded = await loadBuiltInLesson(id);
    if (at === undefined) await resumeLesson(app, loaded, id);
    else await startLesson(app, loaded, { id, at });
  } catch {
    showNotice({ key: 'lesson.loadFailed', values: {}, tone: 'alert', way: null });
  }
}

/** Resumes the most recent unfinished lesson, or opens the next lesson of the course. */
export async function resumeLatestLesson(app: App): Promise<void> {
  pageStore.setState({ dialog: null });
  app.stores.view.setState({ panel: null });
  if (app.stores.lesson.getState().active !== null) return;
  const course = builtInLessons.filter(({ algorithm }) => algorithm === null).map(({ id }) => id);
  const next = findLessonToContinue(lessonProgressStore.getState().places, course);
  const lesson = builtInLessons.find(({ id }) => id === next) ?? builtInLessons[0]!;
  await openCatalogLesson(app, lesson.id);
}

/** Parses and opens the contents of a lesson file. */
export async function openLessonFromJsonText(app: App, text: string): Promise<void> {
  const read = await readLessonText(text);
  if (read.ok && read.value.lesson.mode === 'homework') keepLessonInUrl(read.value);
  await openParsedLesson(app, read, 'file');
}

/**
 * Lets a reload return to the lesson. Otherwise the URL would hold the scene's run, and a reload
 * would play it. A lesson that is too long for a link leaves the URL as it is.
 */
function keepLessonInUrl(loaded: LoadedLesson): void {
  const link = encodeLessonLink(loaded.lesson);
  setLessonUrl(loaded, link.ok ? getUrlWithFragment(link.value) : window.location.href);
}

/** Opens a parsed lesson. If parsing failed, shows the error page and keeps the current run. */
export async function openParsedLesson(
  app: App,
  result: Result<LoadedLesson>,
  from: LoadError['from'],
): Promise<void> {
  if (result.ok) {
    await resumeLesson(app, result.value, `file ${result.value.lesson.title}`);
    // Show the warnings as alerts, because the lesson's first run is about to open, and opening a
    // run clears ordinary notifications.
    showDocumentWarnings(result.notes ?? [], 'alert');
    return;
  }
  app.controls.pause();
  pageStore.setState({ loadError: { from, problems: result.problems }, dialog: null });
}
