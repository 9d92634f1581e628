/**
 * Stores the user's progress in each lesson on this device, most recent last. If storage is full or
 * blocked, progress lasts only until the page closes.
 */
import { createStore } from 'zustand/vanilla';
import {
  requestPersistentStorage,
  readLocalStorage,
  watchOtherTabs,
  writeLocalStorage,
} from '../../lib/browserStorage';

/** Whether the first answer to each question was correct, keyed by scene index. */
export type FirstAnswerCorrectness = { readonly [scene: number]: boolean };

export interface LessonProgress {
  /**
   * The ID of a built-in lesson, or `file ` followed by the title of a lesson opened from a file.
   */
  readonly id: string;
  /**
   * The index of the lesson's current scene. Equals the number of scenes (`of`) once the lesson is
   * complete.
   */
  readonly at: number;
  readonly of: number;
  readonly tried?: FirstAnswerCorrectness;
  /** The key of the instance, if the lesson has variants. */
  readonly key?: string;
}

const MAX_LESSONS = 60;

/**
 * The scenes that were added to built-in lessons, oldest first. `at` is the index of the new scene,
 * and `of` is the number of scenes before it was added, which identifies the progress to migrate.
 */
const ADDED_SCENES: readonly Pick<LessonProgress, 'id' | 'at' | 'of'>[] = [
  { id: 'course/1-start-here', at: 18, of: 18 },
  { id: 'course/1-start-here', at: 19, of: 19 },
  { id: 'raft', at: 5, of: 5 },
  { id: 'course/1-start-here', at: 5, of: 20 },
  { id: 'raft', at: 0, of: 6 },
  { id: 'omega', at: 4, of: 4 },
  { id: 'omega', at: 5, of: 5 },
  { id: 'wireless', at: 4, of: 4 },
];

export const lessonProgressStore = createStore<{ readonly places: readonly LessonProgress[] }>(
  () => ({
    places: parseLessonProgress(readLocalStorage('lessons')),
  }),
);

/**
 * Skips malformed entries. Earlier versions also stored an entry without `tried` for the next lesson
 * of the course, which the user had not opened.
 */
export function parseLessonProgress(text: string | null): readonly LessonProgress[] {
  let parsed: unknown;
  try {
    parsed = JSON.parse(text ?? '[]');
  } catch {
    return [];
  }
  if (!Array.isArray(parsed)) return [];
  return parsed
    .filter(isLessonProgress)
    .filter(({ at, tried }) => at > 0 || tried !== undefined)
    .map(skipAddedScenes);
}

/** Keeps the position and the answers with their scenes. A complete lesson stays complete. */
function skipAddedScenes(stored: LessonProgress): LessonProgress {
  return ADDED_SCENES.reduce<LessonProgress>((progress, added) => {
    if (added.id !== progress.id || added.of !== progress.of) return progress;
    const shift = (index: number): number => (index < added.at ? index : index + 1);
    const answers = Object.entries(progress.tried ?? {});
    const tried = Object.fromEntries(answers.map(([at, right]) => [shift(Number(at)), right]));
    return { ...progress, at: shift(progress.at), of: progress.of + 1, tried };
  }, stored);
}

function isLessonProgress(value: unknown): value is LessonProgress {
  if (typeof value !== 'object' || value === null) return false;
  const { id, at, of, tried = {}, key = '' } = value as Readonly<Record<string, unknown>>;
  return (
    typeof id === 'string' &&
    typeof key === 'string' &&
    isCount(at) &&
    isCount(of) &&
    at <= of &&
    isFirstTryResults(tried)
  );
}

function isFirstTryResults(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return Object.values(value).every((right) => typeof right === 'boolean');
}

function isCount(value: unknown): value is number {
  return Number.isInteger(value) && Number(value) >= 0;
}

/** The lessons whose latest progress storage refused. */
const unsavedIds = new Set<string>();

/** The answers that this tab last saved for each lesson, without those of other tabs. */
const ownAnswers = new Map<string, FirstAnswerCorrectness>();

/** Returns the stored progress, which other tabs write too, and this tab's unsaved progress. */
function readProgress(): readonly LessonProgress[] {
  return [
    ...parseLessonProgress(readLocalStorage('lessons')).filter(({ id }) => !unsavedIds.has(id)),
    ...lessonProgressStore.getState().places.filter(({ id }) => unsavedIds.has(id)),
  ];
}

/** Keeps the store up to date, so that a lesson resumes where another tab left it. */
export function followLessonProgress(): void {
  const reload = (): void => lessonProgressStore.setState({ places: readProgress() });
  reload();
  watchOtherTabs('lessons', reload);
}

/** Saves this tab's position and answers. Answers that another tab gave first are kept. */
export function saveLessonProgress(progress: LessonProgress): void {
  const { id, tried: own = {} } = progress;
  const known = readProgress();
  const stored = known.find((place) => place.id === id)?.tried ?? {};
  // An answer is missing from `own` only if this tab has started the lesson again.
  const isRestarted = Object.keys(ownAnswers.get(id) ?? stored).some((scene) => !(scene in own));
  const tried = isRestarted ? own : { ...own, ...stored };
  ownAnswers.set(id, own);
  const others = known.filter((place) => place.id !== id);
  const places = [...others, { ...progress, tried }].slice(-MAX_LESSONS);
  if (Object.keys(own).length > 0) requestPersistentStorage();
  if (writeLocalStorage('lessons', JSON.stringify(places))) unsavedIds.clear();
  else unsavedIds.add(id);
  lessonProgressStore.setState({ places });
}

export const isBuiltInLesson = (id: string): boolean => !id.startsWith('file ');

/** Returns the most recent built-in lesson that was left unfinished, or null. */
export function findUnfinishedLesson(places: readonly LessonProgress[]): LessonProgress | null {
  return places.findLast(({ id, at, of }) => isBuiltInLesson(id) && at < of) ?? null;
}
