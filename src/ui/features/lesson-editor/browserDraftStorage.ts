/** Draft storage backed by the browser. */
import type { StorageKey } from '../../lib/browserStorage';
import { listLocalStorage, readLocalStorage, removeLocalStorage } from '../../lib/browserStorage';
import {
  discardUnsavedWork,
  listUnsavedWork,
  readUnsavedWork,
  saveOrHoldWork,
} from '../../lib/unsavedWork';
import type { DraftStorage } from './draftStorage';

export const DRAFT_KEY_PREFIX = 'lesson.';
const getKey = (id: string): StorageKey => `${DRAFT_KEY_PREFIX}${id}`;

export const browserDraftStorage: DraftStorage = {
  get: (id) => readLocalStorage(getKey(id)),
  set: (id, text, isOnlyCopy) => saveOrHoldWork(getKey(id), text, isOnlyCopy),
  remove: (id) => removeLocalStorage(getKey(id)),
  getUnsaved: (id) => readUnsavedWork(getKey(id)),
  discardUnsaved: (id) => discardUnsavedWork(getKey(id)),
  ids: () => [
    ...new Set([...listLocalStorage(DRAFT_KEY_PREFIX), ...listUnsavedWork(DRAFT_KEY_PREFIX)]),
  ],
};
