/** Opens lessons from saved progress, the built-in catalog or a file. */
import { useEffect, useState } from 'react';
import type { LoadedLesson, ShelfLesson } from '../../../lessons';
import { readLessonText, shelf } from '../../../lessons';
import type { Result } from '../../../scenario/types';
import { notify } from '../../state/stores/noticeStore';
import type { Trouble } from '../../state/stores/pageStore';
import { pageStore } from '../../state/stores/pageStore';
import type { App } from '../../state/context/app';
import { tellNotes } from '../../state/persistence/told';
import { openLesson } from './conductor';
import { keepPlace, placeStore, unfinished } from '../../state/stores/places';

let found: Promise<readonly ShelfLesson[]> | null = null;

/** Loads the built-in lessons once, and retries after a failure. */
function lessons(): Promise<readonly ShelfLesson[]> {
  found ??= shelf();
  found.catch(() => {
    found = null;
  });
  return found;
}

/** Returns the built-in lessons, or null while they load. */
export function useShelf(): readonly ShelfLesson[] | 'failed' | null {
  const [all, setAll] = useState<readonly ShelfLesson[] | 'failed' | null>(null);
  useEffect(() => {
    let isHere = true;
    lessons().then(
      (list) => isHere && setAll(list),
      () => isHere && setAll('failed'),
    );
    return () => {
      isHere = false;
    };
  }, []);
  return all;
}

/** Opens a lesson at its saved position, or at its start if it is finished or new. */
function openWhereLeft(app: App, loaded: LoadedLesson, id: string): void {
  const known = placeStore.getState().places.find((place) => place.id === id);
  if (known === undefined || known.at >= loaded.scenes.length) openLesson(app, loaded, id, 0);
  else openLesson(app, loaded, id, known.at, known.tried);
}

/** Records a lesson as the one to resume, unless it was already started. */
export async function begin({ id, load }: ShelfLesson): Promise<void> {
  if (placeStore.getState().places.some((place) => place.id === id)) return;
  const loaded = await load().catch(() => null);
  // Skip a lesson that fails to load. The error is reported if the user opens it.
  if (loaded !== null) keepPlace({ id, at: 0, of: loaded.scenes.length });
}

/** Opens a built-in lesson at scene `at`, or else at its saved position. */
export async function openFromShelf(
  app: App,
  { id, load }: ShelfLesson,
  at?: number,
): Promise<void> {
  try {
    const loaded = await load();
    if (at === undefined) openWhereLeft(app, loaded, id);
    else openLesson(app, loaded, id, at);
  } catch {
    notify({ key: 'lesson.loadFailed', values: {}, tone: 'alert', way: null });
  }
}

/** Resumes the most recent unfinished lesson, or opens the first one. */
export async function goOnLearning(app: App): Promise<void> {
  pageStore.setState({ dialog: null });
  app.stores.view.setState({ panel: null });
  if (app.stores.lesson.getState().standing !== null) return;
  const left = unfinished(placeStore.getState().places);
  const all = await lessons().catch(() => []);
  const lesson = all.find(({ id }) => id === left?.id) ?? all[0];
  if (lesson !== undefined) await openFromShelf(app, lesson);
  else notify({ key: 'lesson.loadFailed', values: {}, tone: 'alert', way: null });
}

/** Parses and opens the contents of a lesson file. */
export async function openLessonText(app: App, text: string): Promise<void> {
  openRead(app, await readLessonText(text), 'file');
}

/** Opens a parsed lesson. If parsing failed, shows the error page and keeps the current run. */
export function openRead(app: App, result: Result<LoadedLesson>, from: Trouble['from']): void {
  if (result.ok) {
    openWhereLeft(app, result.value, `file ${result.value.lesson.title}`);
    // Use alerts, because the first scene is about to open, and opening a run clears ordinary
    // notices.
    tellNotes(result.notes ?? [], 'alert');
    return;
  }
  app.controls.pause();
  pageStore.setState({ trouble: { from, problems: result.problems }, dialog: null });
}
