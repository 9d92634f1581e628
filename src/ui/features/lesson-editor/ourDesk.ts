/** The desk of this page: the lesson that is written here, kept in this browser and shared with its other tabs. */
import i18next from 'i18next';
import type { Scene } from '../../../lessons';
import { notify } from '../../state/stores/noticeStore';
import { createDesk } from './desk';
import { deviceDrawer, noteDesk, notedDesk } from './deviceDrawer';
import type { Draft } from './draft';
import { newKey } from '../../lib/newKey';
import { idOf } from './drawer';
import type { SceneChange } from './edits';
import { withScene } from './edits';

export const desk = createDesk({
  drawer: deviceDrawer,
  now: () => Date.now(),
  tab: newKey(),
  copyOf: (title) => i18next.t('writing.second', { title: nameOf(title) }),
  unkept: (draft) => offerBack('writing.unkept', draft, 'alert'),
});

/** What a lesson is called that has perhaps no name yet. */
export const nameOf = (title: string): string => title || i18next.t('writing.noTitle');

/** Says what has become of a lesson, with a way to have it back. `alert`: until somebody has read it. */
export function offerBack(key: string, draft: Draft, tone: 'info' | 'alert' = 'info'): void {
  const way = { key: 'writing.bringBack', go: () => desk.begin(draft) };
  notify({ key, values: { title: nameOf(draft.title) }, tone, way });
}

desk.resume(notedDesk());
desk.store.subscribe(({ id }) => noteDesk(id));

// Asked once, and only after the author has written something, because Firefox shows a prompt.
const stopWaitingForEdit = desk.store.subscribe(({ past }) => {
  if (past.length === 0) return;
  stopWaitingForEdit();
  // Plain HTTP has no storage manager. A refusal needs no message: the editor suggests saving a file in any case.
  if ('storage' in navigator) navigator.storage.persist().catch(() => false);
});

// What another tab writes is heard of at once; a tab that slept looks when it is seen again.
window.addEventListener('storage', ({ key }) => {
  if (key === null || idOf(key) !== null) desk.look();
});
document.addEventListener('visibilitychange', () => {
  if (document.visibilityState === 'visible') desk.look();
});
window.addEventListener('beforeunload', (event) => {
  if (!desk.store.getState().isSaved) event.preventDefault();
});

/** Changes one scene. `field`: what is typed into. */
export function changeScene(key: string, change: SceneChange, field?: keyof Scene): void {
  desk.change(withScene(key, change), field === undefined ? '' : `${key} ${field}`);
}

/** Under which the place in the lesson that is written is kept while it is tried out. */
export const deskLesson = (): string => `file ${desk.store.getState().id}`;
