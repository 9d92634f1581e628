/**
 * Draft storage backed by `localStorage`. Even accessing browser storage can throw, so every call
 * is guarded.
 */
import type { DraftStorage } from './draftStorage';

function tryOr<T>(operation: () => T, fallback: T): T {
  try {
    return operation();
  } catch {
    return fallback;
  }
}

export const browserDraftStorage: DraftStorage = {
  get: (name) => tryOr(() => window.localStorage.getItem(name), null),
  set: (name, text) =>
    tryOr(() => {
      window.localStorage.setItem(name, text);
      return true;
    }, false),
  remove: (name) => tryOr(() => window.localStorage.removeItem(name), undefined),
  names: () => tryOr(() => Object.keys(window.localStorage), []),
};

const OPEN_DRAFT_KEY = 'conclave.desk';

/** Remembers which draft this tab is editing, so that it reopens after a reload. */
export function saveOpenDraftId(id: string): void {
  tryOr(() => window.sessionStorage.setItem(OPEN_DRAFT_KEY, id), undefined);
}

export function loadOpenDraftId(): string | null {
  return tryOr(() => window.sessionStorage.getItem(OPEN_DRAFT_KEY), null);
}
