/** Reads all work in this browser, and writes restored work. */
import i18next from 'i18next';
import type { StorageKey } from '../../lib/browserStorage';
import {
  listLocalStorage,
  PREFIX,
  readLocalStorage,
  removeLocalStorage,
  requestPersistentStorage,
  writeLocalStorage,
} from '../../lib/browserStorage';
import { listUnsavedWork, readUnsavedWork } from '../../lib/unsavedWork';
import {
  isGradingItem,
  readGradingItems,
  writeGradingItems,
} from '../../pages/teach/grading/gradingStorage';
import type { Items } from './backupFile';
import { findDeclaration } from './declarations';
import { planRestore } from './planRestore';

const readItems = (keys: readonly string[], read: (key: StorageKey) => string | null): Items =>
  new Map(
    keys
      .filter((key) => findDeclaration(key) !== null)
      .map((key) => [key, read(key as StorageKey) ?? '']),
  );

/** Includes the work that storage refused, which is when a backup matters most. */
export function readLocalItems(): Items {
  const stored = readItems(listLocalStorage(''), readLocalStorage);
  const held = readItems(listUnsavedWork(''), readUnsavedWork);
  // A stored version that the held one only continues is not worth a copy.
  const { writes } = planRestore(stored, held);
  const others = [...stored].filter(([key]) => writes.get(key) !== held.get(key));
  return new Map([...stored, ...held, ...planRestore(held, new Map(others)).writes]);
}

export async function readStoredItems(): Promise<{
  readonly items: Items;
  readonly lacksGrading: boolean;
}> {
  const grading = await readGradingItems().catch(() => null);
  return {
    items: new Map([...readLocalItems(), ...(grading ?? [])]),
    lacksGrading: grading === null,
  };
}

/** Chromium gives an exceeded quota no message, and an aborted transaction no error. */
function explainRefusal(error: Error | null): never {
  throw new Error(i18next.t('restore.gradingRefused', { name: error?.name ?? 'AbortError' }), {
    cause: error,
  });
}

/** Writes all items, or rejects and leaves storage as it was. */
export async function writeItems(items: Items): Promise<void> {
  const grading = [...items].filter(([key]) => isGradingItem(key));
  const before = new Map<StorageKey, string | null>();
  try {
    for (const [key, text] of items as ReadonlyMap<StorageKey, string>) {
      if (isGradingItem(key)) continue;
      const previous = readLocalStorage(key);
      // A version that this tab holds would hide the restored one.
      if (readUnsavedWork(key) !== null || !writeLocalStorage(key, text))
        throw new Error(i18next.t('restore.full'));
      before.set(key, previous);
    }
    if (grading.length > 0) await writeGradingItems(grading).catch(explainRefusal);
  } catch (error) {
    // In reverse, each step returns to a size that has fit before.
    for (const [key, previous] of [...before].toReversed())
      if (previous === null) removeLocalStorage(key);
      else writeLocalStorage(key, previous);
    throw error;
  }
  requestPersistentStorage();
  // The page follows the changes as it follows those of another tab.
  for (const key of before.keys())
    window.dispatchEvent(Object.assign(new Event('storage'), { key: PREFIX + key }));
}
