/** Remembers which built-in material the user has completed on this device. */
import type { Material } from '../../../scenario/links/shortLinks';
import type { StorageKey } from '../../lib/browserStorage';
import { requestPersistentStorage, readLocalStorage } from '../../lib/browserStorage';
import { readUnsavedWork, saveOrHoldWork } from '../../lib/unsavedWork';
import { lessonProgressStore } from './lessonProgress';

const getKey = ({ kind, id }: Material): StorageKey =>
  kind === 'assignment' ? `passed.${id}` : `completed.${kind}.${id}`;

export function markCompleted(material: Material): void {
  requestPersistentStorage();
  if (readLocalStorage(getKey(material)) === null) saveOrHoldWork(getKey(material), 'true', false);
}

/** A lesson's progress says the same until the lesson is started again, and is all that earlier versions stored. */
export function isCompleted(material: Material): boolean {
  const key = getKey(material);
  if ((readLocalStorage(key) ?? readUnsavedWork(key)) !== null) return true;
  const { places } = lessonProgressStore.getState();
  return (
    material.kind === 'lesson' && places.some(({ id, at, of }) => id === material.id && at >= of)
  );
}
