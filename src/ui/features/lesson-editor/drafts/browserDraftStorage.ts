/** Draft storage backed by the browser. */
import { createStore } from 'zustand/vanilla';
import type { StorageKey } from '../../../lib/browserStorage';
import {
  listLocalStorage,
  readLocalStorage,
  removeLocalStorage,
} from '../../../lib/browserStorage';
import {
  discardUnsavedWork,
  listUnsavedWork,
  readUnsavedWork,
  saveOrHoldWork,
} from '../../../lib/unsavedWork';
import type { DraftStorage } from './draftSummaries';

export const DRAFT_KEY_PREFIX = 'lesson.';
const getKey = (id: string): StorageKey => `${DRAFT_KEY_PREFIX}${id}`;

/** Counts this tab's changes to the stored drafts. */
export const draftChangeStore = createStore(() => 0);

function countChange<T>(result: T): T {
  draftChangeStore.setState((count) => count + 1);
  return result;
}

export const browserDraftStorage: DraftStorage = {
  get: (id) => readLocalStorage(getKey(id)),
  set: (id, text, isOnlyCopy) => countChange(saveOrHoldWork(getKey(id), text, isOnlyCopy)),
  remove: (id) => removeLocalStorage(getKey(id)),
  getUnsaved: (id) => readUnsavedWork(getKey(id)),
  discardUnsaved: (id) => countChange(discardUnsavedWork(getKey(id))),
  ids: () => [
    ...new Set([...listLocalStorage(DRAFT_KEY_PREFIX), ...listUnsavedWork(DRAFT_KEY_PREFIX)]),
  ],
};
