/** The page's draft store instance, backed by browser storage and synchronized with other tabs. */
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

export const nameOf = (title: string): string => title || i18next.t('writing.noTitle');

/**
 * Reports that a draft was deleted or lost, with an action to restore it. An `alert` stays until it
 * is dismissed.
 */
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

// Other tabs' writes trigger a sync immediately. A suspended tab syncs when it becomes visible
// again.
window.addEventListener('storage', ({ key }) => {
  if (key === null || idOf(key) !== null) desk.look();
});
document.addEventListener('visibilitychange', () => {
  if (document.visibilityState === 'visible') desk.look();
});
window.addEventListener('beforeunload', (event) => {
  if (!desk.store.getState().isSaved) event.preventDefault();
});

/** Updates one scene. Pass `field` for typed input, so that keystrokes merge into one undo step. */
export function changeScene(key: string, change: SceneChange, field?: keyof Scene): void {
  desk.change(withScene(key, change), field === undefined ? '' : `${key} ${field}`);
}

/** The ID under which lesson progress is stored while the draft is previewed. */
export const deskLesson = (): string => `file ${desk.store.getState().id}`;
