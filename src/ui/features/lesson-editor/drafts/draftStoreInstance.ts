/** The page's draft store instance, backed by browser storage and synchronized with other tabs. */
import i18next from 'i18next';
import type { LessonScene } from '../../../../lessons';
import { showNotice } from '../../../state/stores/noticeStore';
import { MAX_LABEL_CODE_POINTS } from '../../../../scenario/limits';
import { getDefaultLessonTitle } from './buildLesson';
import { sanitizeSingleLineText } from './lessonDraft';
import { createDraftStore } from './createDraftStore';
import { createStoredText } from '../../../lib/storedStore';
import { browserDraftStorage } from './browserDraftStorage';
import { loadDraft } from './draftStorage';
import type { DraftScene, LessonDraft } from './lessonDraft';
import { generateRandomId } from '../../../lib/randomId';
import type { DraftSceneChange } from './draftEdits';
import { editDraftScene, renameDraft } from './draftEdits';
import { renumberAfterEdit } from './questionNumbers';

export const draftStore = createDraftStore({
  storage: browserDraftStorage,
  now: () => Date.now(),
  tab: generateRandomId(),
  renameCopy: (draft) => {
    const title = getLessonDisplayTitle(draft);
    return renameDraft(i18next.t('writing.second', { title }), title)(draft);
  },
  completeEdit: renumberAfterEdit,
});

export const getLessonDisplayTitle = (draft: Pick<LessonDraft, 'title' | 'mode'>): string =>
  draft.title || getDefaultLessonTitle(draft);

export function getSceneDisplayTitle({ key, title }: DraftScene): string {
  const { scenes, mode } = draftStore.store.getState().draft;
  const number = scenes.findIndex((one) => one.key === key) + 1;
  return title.trim() || i18next.t('writing.sceneNumber', { number, context: mode ?? '' });
}

/** Shows a notification with a button that restores the draft. */
export function deleteStoredDraft(id: string): void {
  const draft = loadDraft(browserDraftStorage, id)?.draft;
  draftStore.throwAway(id);
  if (draft === undefined) return;
  const way = { key: 'writing.bringBack', go: () => draftStore.begin(draft) };
  const values = { title: getLessonDisplayTitle(draft) };
  showNotice({ key: 'writing.thrownAway', values, tone: 'info', way });
}

// A reload reopens the draft that this tab was editing.
const openDraftStore = createStoredText('desk', 'tab');
draftStore.resume(openDraftStore.read());
draftStore.store.subscribe(({ id }) => openDraftStore.save(id));

// Other tabs' writes trigger a sync immediately. A suspended tab syncs when it becomes visible
// again.
browserDraftStorage.family.watch(draftStore.look);
document.addEventListener('visibilitychange', () => {
  if (document.visibilityState === 'visible') draftStore.look();
});

/**
 * Updates one scene of the draft lesson. Pass `field` for typed input, so that keystrokes merge
 * into one undo step.
 */
export function updateDraftScene(
  key: string,
  change: DraftSceneChange,
  field?: keyof LessonScene,
): void {
  draftStore.change(editDraftScene(key, change), field === undefined ? '' : `${key} ${field}`);
}

export function updateDraftTitle(typed: string): void {
  const title = sanitizeSingleLineText(typed, MAX_LABEL_CODE_POINTS);
  const untitled = getDefaultLessonTitle(draftStore.store.getState().draft);
  draftStore.change(renameDraft(title, untitled), 'title of the lesson');
}

/** The ID under which lesson progress is stored while the draft is previewed. */
export const getDraftProgressId = (id = draftStore.store.getState().id): string => `file ${id}`;
