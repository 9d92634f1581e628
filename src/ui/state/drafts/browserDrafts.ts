/** Draft storage backed by the browser. */
import { useEffect, useReducer } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { StorageKey } from '../../lib/browserStorage';
import {
  listLocalStorage,
  readLocalStorage,
  removeLocalStorage,
  watchOtherTabs,
} from '../../lib/browserStorage';
import {
  discardUnsavedWork,
  listUnsavedWork,
  readUnsavedWork,
  saveOrHoldWork,
} from '../../lib/unsavedWork';
import type { DraftStorage } from './draftEntries';

type KeyPrefix = 'lesson.' | 'scenario.';

/** Counts this tab's changes to the stored drafts. */
const draftChangeStore = createStore(() => 0);

function countChange<T>(result: T): T {
  draftChangeStore.setState((count) => count + 1);
  return result;
}

export function createBrowserDraftStorage(prefix: KeyPrefix): DraftStorage {
  const getKey = (id: string): StorageKey => `${prefix}${id}`;
  return {
    get: (id) => readLocalStorage(getKey(id)),
    set: (id, text, isOnlyCopy) => countChange(saveOrHoldWork(getKey(id), text, isOnlyCopy)),
    remove: (id) => removeLocalStorage(getKey(id)),
    getUnsaved: (id) => readUnsavedWork(getKey(id)),
    discardUnsaved: (id) => countChange(discardUnsavedWork(getKey(id))),
    ids: () => [...new Set([...listLocalStorage(prefix), ...listUnsavedWork(prefix)])],
  };
}

/** Renders again whenever this tab or another one changes the stored drafts. */
export function useDraftChanges(prefix: KeyPrefix): void {
  const [, render] = useReducer((count: number) => count + 1, 0);
  useStore(draftChangeStore);
  useEffect(() => watchOtherTabs(prefix, render), [prefix]);
}
