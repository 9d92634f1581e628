/** Opens and closes the lesson editor panel. */
import { markSuggestionDone } from '../../../state/stores/completedSuggestionsStore';
import { showNotice } from '../../../state/stores/noticeStore';
import type { App } from '../../../state/context/appContext';
import type { ActiveLesson } from '../../../state/stores/lessonStore';
import {
  isEditingLesson,
  getLessonAsWritten,
  getLessonStore,
} from '../../../state/stores/lessonStore';
import { isKeyWithheld } from '../../../state/stores/ownHomework';
import { getDefaultLessonTitle } from '../drafts/buildLesson';
import { createHomeworkDraft } from '../drafts/lessonDraft';
import { draftStore, getDraftProgressId } from '../drafts/draftStoreInstance';
import { getPageApp } from '../../../state/context/currentMode';
import { openLessonEditorPanel } from './openLessonEditorPanel';
import { editCopy } from './startLesson';

const isEditorShown = (app: App): boolean =>
  isEditingLesson(getLessonStore(app).getState()) && app.stores.view.getState().panel === null;

/** Opens or closes the lesson editor. Also closes any lesson that is playing. */
export function toggleLessonEditor(app: App): void {
  const { simulate } = app.router.apps;
  const isOpen = isEditorShown(app);
  markSuggestionDone('lesson');
  const { active } = getLessonStore(getPageApp(app)).getState();
  if (active !== null && app.stores.branch.getState() === null) app.router.returnToSimulate();
  if (isOpen) getLessonStore(simulate).setState({ writing: false });
  else openLessonEditorPanel(app);
  if (active !== null && !isKeyWithheld(active)) offerCopy(app, active);
}

/** Opens the editor with the homework that the author was working on, or else with a new one. */
export function openHomeworkEditor(app: App): void {
  if (!isEditorShown(app)) toggleLessonEditor(app);
  const { draft } = draftStore.store.getState();
  const { mode, title, scenes } = draft;
  const startNew = (): void => draftStore.begin(createHomeworkDraft());
  if (mode !== 'homework') startNew();
  else if (scenes.length > 0) {
    const values = { title: title || getDefaultLessonTitle(draft) };
    const way = { key: 'writing.newHomework', go: startNew };
    showNotice({ key: 'writing.resumed', values, tone: 'info', way });
  }
}

/** A user who opens the editor from a lesson may want to edit a copy of that lesson. */
function offerCopy(app: App, active: ActiveLesson): void {
  if (active.id === getDraftProgressId()) return;
  const { lesson } = getLessonAsWritten(active);
  const way = { key: 'writing.copyIt', go: () => void editCopy(app, lesson) };
  showNotice({ key: 'writing.left', values: { title: lesson.title }, tone: 'info', way });
}
