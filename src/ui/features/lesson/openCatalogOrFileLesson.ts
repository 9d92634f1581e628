/** Opens lessons from saved progress, the built-in catalog or a file. */
import { useEffect, useState } from 'react';
import type { LoadedLesson, LessonCatalogEntry } from '../../../lessons';
import { readLessonText, loadLessonCatalog } from '../../../lessons';
import type { Result } from '../../../scenario/types';
import { showNotice } from '../../state/stores/noticeStore';
import type { LoadError } from '../../state/stores/globalUiStore';
import { pageStore } from '../../state/stores/globalUiStore';
import type { App } from '../../state/context/appContext';
import { showDocumentWarnings } from '../../state/persistence/runOpenedNotices';
import { openLesson } from './lessonController';
import {
  saveLessonProgress,
  lessonProgressStore,
  findUnfinishedLesson,
} from '../../state/stores/lessonProgress';

let catalogPromise: Promise<readonly LessonCatalogEntry[]> | null = null;

/** Loads the built-in lessons once, and retries after a failure. */
function loadCatalog(): Promise<readonly LessonCatalogEntry[]> {
  catalogPromise ??= loadLessonCatalog();
  catalogPromise.catch(() => {
    catalogPromise = null;
  });
  return catalogPromise;
}

/** Returns the built-in lessons, or null while they load. */
export function useLessonCatalog(): readonly LessonCatalogEntry[] | 'failed' | null {
  const [all, setAll] = useState<readonly LessonCatalogEntry[] | 'failed' | null>(null);
  useEffect(() => {
    let isMounted = true;
    loadCatalog().then(
      (list) => isMounted && setAll(list),
      () => isMounted && setAll('failed'),
    );
    return () => {
      isMounted = false;
    };
  }, []);
  return all;
}

/** Opens a lesson at its saved position, or at its start if it is finished or new. */
function resumeLesson(app: App, loaded: LoadedLesson, id: string): void {
  const progress = lessonProgressStore.getState().places.find((place) => place.id === id);
  if (progress === undefined || progress.at >= loaded.scenes.length) openLesson(app, loaded, id, 0);
  else openLesson(app, loaded, id, progress.at, progress.tried);
}

/** Records a lesson as the one to resume, unless it was already started. */
export async function markLessonStarted({ id, load }: LessonCatalogEntry): Promise<void> {
  if (lessonProgressStore.getState().places.some((place) => place.id === id)) return;
  const loaded = await load().catch(() => null);
  // Skip a lesson that fails to load. The error is reported if the user opens it.
  if (loaded !== null) saveLessonProgress({ id, at: 0, of: loaded.scenes.length });
}

/** Opens a built-in lesson at scene `at`, or else at its saved position. */
export async function openCatalogLesson(
  app: App,
  { id, load }: LessonCatalogEntry,
  at?: number,
): Promise<void> {
  try {
    const loaded = await load();
    if (at === undefined) resumeLesson(app, loaded, id);
    else openLesson(app, loaded, id, at);
  } catch {
    showNotice({ key: 'lesson.loadFailed', values: {}, tone: 'alert', way: null });
  }
}

/** Resumes the most recent unfinished lesson, or opens the first one. */
export async function resumeLatestLesson(app: App): Promise<void> {
  pageStore.setState({ dialog: null });
  app.stores.view.setState({ panel: null });
  if (app.stores.lesson.getState().active !== null) return;
  const latest = findUnfinishedLesson(lessonProgressStore.getState().places);
  const all = await loadCatalog().catch(() => []);
  const lesson = all.find(({ id }) => id === latest?.id) ?? all[0];
  if (lesson !== undefined) await openCatalogLesson(app, lesson);
  else showNotice({ key: 'lesson.loadFailed', values: {}, tone: 'alert', way: null });
}

/** Parses and opens the contents of a lesson file. */
export async function openLessonFromJsonText(app: App, text: string): Promise<void> {
  openParsedLesson(app, await readLessonText(text), 'file');
}

/** Opens a parsed lesson. If parsing failed, shows the error page and keeps the current run. */
export function openParsedLesson(
  app: App,
  result: Result<LoadedLesson>,
  from: LoadError['from'],
): void {
  if (result.ok) {
    resumeLesson(app, result.value, `file ${result.value.lesson.title}`);
    // Show the warnings as alerts, because the lesson's first run is about to open, and opening a
    // run clears ordinary notifications.
    showDocumentWarnings(result.notes ?? [], 'alert');
    return;
  }
  app.controls.pause();
  pageStore.setState({ loadError: { from, problems: result.problems }, dialog: null });
}
