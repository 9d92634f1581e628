/**
 * Stores the user's progress in each lesson on this device, most recent last. If storage is full or
 * blocked, progress lasts only until the page closes.
 */
import { createStore } from 'zustand/vanilla';
import { recall, remember } from '../../lib/storage';

/** Whether the first answer to each question was correct, keyed by scene index. */
export type Tried = { readonly [scene: number]: boolean };

export interface Place {
  /**
   * The ID of a built-in lesson, or `file ` followed by the title of a lesson opened from a file.
   */
  readonly id: string;
  /**
   * The index of the current scene. Equals `of`, the number of scenes, once the lesson is complete.
   */
  readonly at: number;
  readonly of: number;
  readonly tried?: Tried;
}

const MOST = 60;

export const placeStore = createStore<{ readonly places: readonly Place[] }>(() => ({
  places: readPlaces(recall('lessons')),
}));

/** Skips malformed entries. */
export function readPlaces(text: string | null): readonly Place[] {
  let found: unknown;
  try {
    found = JSON.parse(text ?? '[]');
  } catch {
    return [];
  }
  return Array.isArray(found) ? found.filter(isPlace) : [];
}

function isPlace(value: unknown): value is Place {
  if (typeof value !== 'object' || value === null) return false;
  const { id, at, of, tried = {} } = value as Readonly<Record<string, unknown>>;
  return typeof id === 'string' && isCount(at) && isCount(of) && at <= of && isTried(tried);
}

function isTried(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return Object.values(value).every((right) => typeof right === 'boolean');
}

function isCount(value: unknown): value is number {
  return Number.isInteger(value) && Number(value) >= 0;
}

/** Rereads storage first, because another tab may have written to it. */
export function keepPlace(place: Place): void {
  const stored = readPlaces(recall('lessons'));
  const known = stored.length > 0 ? stored : placeStore.getState().places;
  const places = [...known.filter(({ id }) => id !== place.id), place].slice(-MOST);
  placeStore.setState({ places });
  remember('lessons', JSON.stringify(places));
}

/** Returns the most recent built-in lesson that was left unfinished, or null. */
export function unfinished(places: readonly Place[]): Place | null {
  return places.findLast(({ id, at, of }) => !id.startsWith('file ') && at < of) ?? null;
}
