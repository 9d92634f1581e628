/** Opens lessons from saved progress, the built-in catalog or a file. */
import type { LoadedLesson } from '../../../lessons';
import { encodeLessonLink, loadBuiltInLesson, readLessonText } from '../../../lessons';
import type { Lecture } from '../../../lessons/syllabus';
import { formatShortLink } from '../../../scenario/shortLinks';
import type { Result } from '../../../scenario/types';
import { getUrlWithFragment } from '../../lib/pageUrl';
import { isCompleted, markCompleted } from '../../state/stores/completedActivities';
import type { LoadError } from '../../state/stores/globalUiStore';
import { pageStore } from '../../state/stores/globalUiStore';
import type { App } from '../../state/context/appContext';
import { showDocumentWarnings } from '../../state/persistence/runOpenedNotices';
import { isReturningTo, setLessonLocation } from './lessonMode';
import { startLesson } from './openLessonInstance';
import { lessonProgressStore } from '../../state/stores/lessonProgress';
import { omitTeacherNotes } from '../../../lessons/omitTeacherNotes';

/** Opens a lesson at its saved position, or at its start if it is new, or is finished and chosen again. */
function resumeLesson(app: App, loaded: LoadedLesson, id: string): Promise<void> {
  const progress = lessonProgressStore.getState().places.find((place) => place.id === id);
  // An instance has fewer scenes than its template if the template has pools.
  const sceneCount = progress?.key === undefined ? loaded.scenes.length : progress.of;
  if (progress === undefined || (progress.at >= sceneCount && !isReturningTo(loaded)))
    return startLesson(app, loaded, { id, at: 0 });
  return startLesson(app, loaded, progress, progress.key);
}

/** Opens a built-in lesson at scene `at`, or else at its saved position. Rejects if it fails to load. */
export async function openCatalogLesson(app: App, id: string, at?: number): Promise<void> {
  const { href } = window.location;
  const loaded = await loadBuiltInLesson(id);
  if (at === undefined && href !== window.location.href) return;
  // Starting a lesson again replaces its progress.
  if (isCompleted({ kind: 'lesson', id })) markCompleted({ kind: 'lesson', id });
  const url = at === undefined ? href : getUrlWithFragment(formatShortLink('lesson', id));
  setLessonLocation(loaded, { url });
  if (at === undefined) await resumeLesson(app, loaded, id);
  else await startLesson(app, loaded, { id, at });
}

/** Opens the scenes of a lecture's lessons as one lesson, with a section for each. */
export async function openLecture(app: App, { id, title, lessons }: Lecture): Promise<void> {
  const url = window.location.href;
  const parts = await Promise.all(lessons.map(loadBuiltInLesson));
  if (url !== window.location.href) return;
  const scenes = parts.flatMap(({ lesson, scenes: own }) =>
    own.map((one, at) =>
      at > 0 || one.scene.part ? one : { ...one, scene: { part: lesson.title, ...one.scene } },
    ),
  );
  const loaded: LoadedLesson = {
    lesson: { v: 1, title, scenes: scenes.map(({ scene }) => scene) },
    scenes,
  };
  setLessonLocation(loaded, { page: 'teach', url });
  await resumeLesson(app, loaded, `file ${formatShortLink('lecture', id)}`);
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
  // An author may hand out what the address bar shows.
  const link = encodeLessonLink(omitTeacherNotes(loaded.lesson));
  setLessonLocation(loaded, {
    url: link.ok ? getUrlWithFragment(link.value) : window.location.href,
  });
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
