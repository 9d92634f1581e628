/**
 * Stores the user's place in each lesson, with the answers of that attempt, most recent last.
 * Starting over resets a place. What outlasts that is in `catalog/achievements.ts`.
 */
import { toCurrentLessonId } from '../../../lessons/formerStory';
import type { QuestionResponse } from '../../../lessons/types';
import { movedScenes } from './movedScenes.precomputed';
import { createStoredStore } from '../../lib/storedStore';

/** Whether the first answer to each question was correct, keyed by scene index. */
export type FirstAnswerCorrectness = { readonly [scene: number]: boolean };

/** The latest answer to each question, keyed by scene index. */
export type SceneResponses = { readonly [scene: number]: QuestionResponse };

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
  readonly responses?: SceneResponses;
  /** The key of the instance, if the lesson has variants. */
  readonly key?: string;
  /** Only practice has these two. See `LessonInstance`. */
  readonly misses?: SceneResponses;
  readonly earlierResults?: readonly boolean[];
}

const MAX_LESSONS = 60;

/** Replaces the places that have the same IDs, and keeps the `limit` most recent. */
export const addPlaces = (
  known: readonly LessonProgress[],
  changed: readonly LessonProgress[],
  limit: number,
): readonly LessonProgress[] =>
  [...known.filter(({ id }) => !changed.some((one) => one.id === id)), ...changed].slice(-limit);

function combinePlace(own: LessonProgress, offered: LessonProgress): LessonProgress {
  const later = offered.at > own.at ? offered : own;
  // The answers to another variant or edition belong to other scenes.
  if (own.of !== offered.of || own.key !== offered.key) return later;
  const responses = own.responses ?? offered.responses;
  return {
    ...own,
    at: later.at,
    tried: { ...offered.tried, ...own.tried },
    ...(responses && { responses: { ...offered.responses, ...responses } }),
  };
}

/** Adds the places of a progress link or a backup. In each lesson, the later place and this browser's answers stay. */
export const combinePlaces = (
  own: readonly LessonProgress[],
  offered: readonly LessonProgress[],
): readonly LessonProgress[] => [
  ...offered.filter(({ id }) => !own.some((one) => one.id === id)),
  ...own.map((place) => offered.filter(({ id }) => id === place.id).reduce(combinePlace, place)),
];

export const lessonProgressStore = createStoredStore<{
  readonly places: readonly LessonProgress[];
}>({
  key: 'lessons',
  lifetime: 'browser',
  initial: { places: [] },
  format: { parse: String, stringify: ({ places }) => JSON.stringify(places) },
  parse: (text) => ({ places: parseLessonProgress(text as string) }),
  merge: (known, changed) => ({ places: addPlaces(known.places, changed.places, MAX_LESSONS) }),
  backup: {
    kind: 'progress',
    combine: (own, offered) => ({ value: { places: combinePlaces(own.places, offered.places) } }),
  },
});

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
    .map((stored) => ({ ...stored, id: toCurrentLessonId(stored.id) }))
    .map((stored) => followMovedScenes(stored, findMovedScenes(stored.id, stored.of)));
}

/** Returns today's index for each scene of the earlier edition with `count` scenes, by default the latest. */
export function findMovedScenes(id: string, count?: number): readonly number[] | undefined {
  const editions = Object.hasOwn(movedScenes, id) ? movedScenes[id] : undefined;
  return editions?.find(({ length }) => count === undefined || length === count + 1);
}

/** Keeps the position and the answers with their scenes. A complete lesson stays complete. */
export function followMovedScenes<Stored extends Pick<LessonProgress, 'at' | 'tried'>>(
  stored: Stored,
  indexes: readonly number[] | undefined,
): Stored {
  if (indexes === undefined) return stored;
  const answers = Object.entries(stored.tried ?? {});
  const tried = Object.fromEntries(answers.map(([at, right]) => [indexes[Number(at)], right]));
  const hasBegun = stored.at > 0 || answers.length > 0;
  const of = indexes.at(-1);
  // Options may have moved too.
  return { ...stored, at: hasBegun ? (indexes[stored.at] ?? of) : 0, of, tried, responses: {} };
}

function isLessonProgress(value: unknown): value is LessonProgress {
  if (typeof value !== 'object' || value === null) return false;
  const {
    id,
    at,
    of,
    tried = {},
    responses = {},
    misses = {},
    earlierResults = [],
    key = '',
  } = value as Readonly<Record<string, unknown>>;
  return (
    typeof id === 'string' &&
    typeof key === 'string' &&
    isCount(at) &&
    isCount(of) &&
    at <= of &&
    isRecordOf(tried, (right) => typeof right === 'boolean') &&
    isSceneResponses(responses) &&
    isSceneResponses(misses) &&
    Array.isArray(earlierResults)
  );
}

function isRecordOf(value: unknown, isEntry: (entry: unknown) => boolean): boolean {
  return typeof value === 'object' && value !== null && Object.values(value).every(isEntry);
}

function isResponse(response: unknown): boolean {
  const { type, value } = (response ?? {}) as Readonly<Record<string, unknown>>;
  if (type === 'nodes') return Array.isArray(value) && value.every((id) => typeof id === 'string');
  return type === 'node' ? value === null || typeof value === 'string' : typeof value === 'number';
}

export function isSceneResponses(value: unknown): value is SceneResponses {
  return isRecordOf(value, isResponse);
}

export function isCount(value: unknown): value is number {
  return Number.isInteger(value) && Number(value) >= 0;
}

export const isBuiltInLesson = (id: string): boolean => !id.startsWith('file ');

/** Returns the most recent built-in lesson that was left unfinished, or null. */
export function findUnfinishedLesson(places: readonly LessonProgress[]): LessonProgress | null {
  return places.findLast(({ id, at, of }) => isBuiltInLesson(id) && at < of) ?? null;
}
