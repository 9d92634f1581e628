/**
 * Holds the work that local storage refused, and asks before the page closes while any of it would
 * be lost. The work goes to session storage, which has its own quota and survives a reload, or else
 * stays in memory. It belongs to the tab, so it outlives the editor or run that it came from.
 */
import type { StorageKey } from './browserStorage';
import {
  listSessionStorage,
  readSessionStorage,
  removeSessionStorage,
  writeSessionStorage,
} from './browserStorage';

type WorkKey = StorageKey | `run.${string}`;

/** An entry is one of these characters, followed by the work. */
const ONLY_COPY = '!';
const REPLACEABLE = '=';

/** The entries that session storage refused too. */
const inMemory = new Map<string, string>();

const readEntry = (key: string): string | null =>
  inMemory.get(key) ?? readSessionStorage(`unsaved.${key}`);

export const readUnsavedWork = (key: WorkKey): string | null => readEntry(key)?.slice(1) ?? null;

/** Returns what follows `start` in each key that begins with it. */
export function listUnsavedWork(start: string): readonly string[] {
  const keys = [...inMemory.keys()].filter((key) => key.startsWith(start));
  const ends = keys.map((key) => key.slice(start.length));
  return [...new Set([...ends, ...listSessionStorage(`unsaved.${start}`)])];
}

/** `isOnlyCopy` is false if the user has the work elsewhere too, such as in a file. */
export function holdUnsavedWork(key: WorkKey, text: string, isOnlyCopy: boolean): void {
  const entry = (isOnlyCopy ? ONLY_COPY : REPLACEABLE) + text;
  if (writeSessionStorage(`unsaved.${key}`, entry)) inMemory.delete(key);
  else inMemory.set(key, entry);
}

export function discardUnsavedWork(key: WorkKey): void {
  inMemory.delete(key);
  removeSessionStorage(`unsaved.${key}`);
}

/** Call when the user has downloaded or copied the work. */
export function markWorkExported(key: WorkKey): void {
  const text = readUnsavedWork(key);
  if (text !== null) holdUnsavedWork(key, text, false);
}

/** True if closing the tab would lose this work. */
export const isWorkAtRisk = (key: string): boolean =>
  readEntry(key)?.startsWith(ONLY_COPY) === true;

export const hasWorkAtRisk = (): boolean => listUnsavedWork('').some(isWorkAtRisk);

export function promptBeforeLosingWork(): void {
  window.addEventListener('beforeunload', (event) => {
    if (hasWorkAtRisk()) event.preventDefault();
  });
}
