/** Opens the lesson editor, which loads on first use. */
import { notifyLoadFailed } from '../../../state/stores/noticeStore';
import { pageStore } from '../../../state/stores/globalUiStore';
import type { App } from '../../../state/context/appContext';
import { closeDialogAndFocusCaption } from '../../../state/actions/closeDialog';

export const loadLessonEditor = () => import('./LessonEditorDock');

/**
 * Toggles the lesson editor (`turn`), adds the open run to the draft lesson (`add`), or opens the
 * editor with a homework draft (`homework`).
 */
export function runLessonEditorAction(app: App, action: 'turn' | 'add' | 'homework'): void {
  if (pageStore.getState().dialog !== null) closeDialogAndFocusCaption();
  loadLessonEditor()
    .then(({ EDITOR_ACTIONS }) => EDITOR_ACTIONS[action](app))
    .catch(notifyLoadFailed);
}
