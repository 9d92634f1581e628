/** Remembers which built-in material the user has completed on this device. */
import type { Material } from '../../../scenario/links/shortLinks';
import type { StorageKey } from '../../lib/browserStorage';
import {
  requestPersistentStorage,
  readLocalStorage,
  writeLocalStorage,
} from '../../lib/browserStorage';
import { lessonProgressStore } from './lessonProgress';

/** Storage may be full or blocked. */
export const completedInThisTab = new Set<StorageKey>();

const getKey = ({ kind, id }: Material): StorageKey =>
  kind === 'assignment' ? `passed.${id}` : `completed.${kind}.${id}`;

export function markCompleted(material: Material): void {
  requestPersistentStorage();
  if (!completedInThisTab.has(getKey(material))) writeLocalStorage(getKey(material), 'true');
  completedInThisTab.add(getKey(material));
}

/** A lesson's progress says the same until the lesson is started again, and is all that earlier versions stored. */
export function isCompleted(material: Material): boolean {
  const key = getKey(material);
  if (completedInThisTab.has(key) || readLocalStorage(key) !== null) return true;
  const { places } = lessonProgressStore.getState();
  return (
    material.kind === 'lesson' && places.some(({ id, at, of }) => id === material.id && at >= of)
  );
}
