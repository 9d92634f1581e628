/** The storage access that only users' programs need. It is separate from `browserStorage.ts` to keep it out of the first load. */
import { toPrefixedKey } from './browserStorage';
import type { StorageKey } from './browserStorage';

type SessionKey = 'approvedPrograms' | 'assignment' | 'draft' | 'unsavedDrafts';

/** Any access to storage can throw, which callers treat like empty or full storage. */
function attempt<T>(access: () => T, fallback: T): T {
  try {
    return access();
  } catch {
    return fallback;
  }
}

export function listLocalStorageKeys(): readonly string[] {
  const prefix = toPrefixedKey('');
  return attempt(() => Object.keys(window.localStorage), [])
    .filter((key) => key.startsWith(prefix))
    .map((key) => key.slice(prefix.length));
}

export const removeLocalStorage = (key: StorageKey): void =>
  attempt(() => window.localStorage.removeItem(toPrefixedKey(key)), undefined);

export const readSessionStorage = (key: SessionKey): string | null =>
  attempt(() => window.sessionStorage.getItem(toPrefixedKey(key)), null);

export const writeSessionStorage = (key: SessionKey, value: string): void =>
  attempt(() => window.sessionStorage.setItem(toPrefixedKey(key), value), undefined);

/** Returns the value and removes it. */
export function takeSessionStorage(key: SessionKey): string | null {
  const value = readSessionStorage(key);
  attempt(() => window.sessionStorage.removeItem(toPrefixedKey(key)), undefined);
  return value;
}
