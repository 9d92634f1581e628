/** Moodle clears local storage at every login, but not IndexedDB, so a copy that it hosts keeps a backup there. */
import { createStore, del, entries, set } from 'idb-keyval';
import type { StorageKey } from '../../lib/browserStorage';
import {
  listLocalStorage,
  localWriteListeners,
  readLocalStorage,
  writeLocalStorage,
} from '../../lib/browserStorage';
import { showNotice } from '../../state/stores/noticeStore';
import { storageTexts } from '../../../i18n/en/storage';
import { registerUiTranslations } from '../../../i18n/initTranslations';

registerUiTranslations(storageTexts);

const database = createStore('conclave.backup', 'entries');

const warn = (): void =>
  showNotice({ key: 'notice.noBackup', values: {}, tone: 'alert', way: null, isPageWide: true });

async function backUp(key: StorageKey): Promise<void> {
  const value = readLocalStorage(key);
  await (value === null ? del(key, database) : set(key, value, database));
}

async function restore(): Promise<void> {
  for (const [key, value] of await entries<StorageKey, string>(database))
    if (readLocalStorage(key) === null) writeLocalStorage(key, value);
}

export async function keepStorageInMoodle(): Promise<void> {
  const save = (key: string): void => void backUp(key as StorageKey).catch(warn);
  listLocalStorage('').forEach(save);
  await restore().catch(warn);
  localWriteListeners.add(save);
  // The user may log in again in another tab. The page's other listeners must not take the work for deleted.
  window.addEventListener('storage', (event) => {
    if (event.key !== null) return;
    event.stopImmediatePropagation();
    restore().catch(warn);
  });
}
