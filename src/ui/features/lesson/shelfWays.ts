/** The ways into a lesson: where one was, one of the shelf, a file. */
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

/** The lessons that come with the page; asked for once, and again if that failed. */
function lessons(): Promise<readonly ShelfLesson[]> {
  found ??= shelf();
  found.catch(() => {
    found = null;
  });
  return found;
}

/** The same for a component; null while they load. */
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

/** Opens a lesson where it was left; at its start if it was finished or never begun. */
function openWhereLeft(app: App, loaded: LoadedLesson, id: string): void {
  const known = placeStore.getState().places.find((place) => place.id === id);
  if (known === undefined || known.at >= loaded.scenes.length) openLesson(app, loaded, id, 0);
  else openLesson(app, loaded, id, known.at, known.tried);
}

/** Remembers a lesson as the one to go on with, unless it was begun before. */
export async function begin({ id, load }: ShelfLesson): Promise<void> {
  if (placeStore.getState().places.some((place) => place.id === id)) return;
  const loaded = await load().catch(() => null);
  // One that cannot be loaded now is not offered; whoever opens it is told why.
  if (loaded !== null) keepPlace({ id, at: 0, of: loaded.scenes.length });
}

/** Opens a lesson that comes with the page: at a scene, else where it was left. */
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

/** Opens the lesson that was left last before its end, else the first. */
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

/** Opens the text of a lesson's file. */
export async function openLessonText(app: App, text: string): Promise<void> {
  openRead(app, await readLessonText(text), 'file');
}

/** Opens what was read; what is wrong with it stands on the page of problems, and the work is kept. */
export function openRead(app: App, result: Result<LoadedLesson>, from: Trouble['from']): void {
  if (result.ok) {
    openWhereLeft(app, result.value, `file ${result.value.lesson.title}`);
    // Its first scene is opened only now, and takes away what is told of runs.
    tellNotes(result.notes ?? [], 'alert');
    return;
  }
  app.controls.pause();
  pageStore.setState({ trouble: { from, problems: result.problems }, dialog: null });
}
