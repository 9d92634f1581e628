/** Opens the lesson editor, which loads on first use. */
import { notifyLoadFailed } from '../../../state/stores/noticeStore';
import { pageStore } from '../../../state/stores/globalUiStore';
import type { App, LessonEditorAction } from '../../../state/context/appContext';
import { closeDialogAndFocusCaption } from '../../../state/actions/closeDialog';
import { editorPlaceStore } from './editorPlace';

export const loadLessonEditor = () => import('./LessonEditorDock');

export function runLessonEditorAction(app: App, action: LessonEditorAction): void {
  if (pageStore.getState().dialog !== null) closeDialogAndFocusCaption();
  loadLessonEditor()
    .then(({ EDITOR_ACTIONS }) => EDITOR_ACTIONS[action](app))
    .catch(notifyLoadFailed);
}

export async function restoreLessonEditorIfOpen(simulate: App): Promise<void> {
  if (editorPlaceStore.read() !== null)
    (await loadLessonEditor().catch(notifyLoadFailed))?.restoreLessonEditor(simulate);
}
