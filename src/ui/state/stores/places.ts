/**
 * Where somebody stopped in each lesson, on this device: the latest last. A storage that is full or refused forgets it
 * with the page, and the lesson goes on.
 */
import { createStore } from 'zustand/vanilla';
import { recall, remember } from '../../lib/storage';

/** Of the questions that were answered, by the index of their scene, whether the first answer was right. */
export type Tried = { readonly [scene: number]: boolean };

export interface Place {
  /** Of a lesson of the shelf, or `file ` and the title of one that was opened as a file. */
  readonly id: string;
  /** Index of the scene; as many as there are: the lesson is through. */
  readonly at: number;
  readonly of: number;
  readonly tried?: Tried;
}

/** Lessons remembered at most. */
const MOST = 60;

export const placeStore = createStore<{ readonly places: readonly Place[] }>(() => ({
  places: readPlaces(recall('lessons')),
}));

/** What was remembered, as far as it makes sense. */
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

/** Remembers a place. Read anew: another tab may have written meanwhile. */
export function keepPlace(place: Place): void {
  const stored = readPlaces(recall('lessons'));
  const known = stored.length > 0 ? stored : placeStore.getState().places;
  const places = [...known.filter(({ id }) => id !== place.id), place].slice(-MOST);
  placeStore.setState({ places });
  remember('lessons', JSON.stringify(places));
}

/** The lesson of the shelf that was left last before its end; null: none was. */
export function unfinished(places: readonly Place[]): Place | null {
  return places.findLast(({ id, at, of }) => !id.startsWith('file ') && at < of) ?? null;
}
