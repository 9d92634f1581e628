/** Opens the lesson editor beside Simulate's run. */
import { closeProgramEditor } from '../../../state/actions/editorActions';
import type { App } from '../../../state/context/appContext';
import { pageStore } from '../../../state/stores/globalUiStore';
import { getLessonStore } from '../../../state/stores/lessonStore';

/** The lesson editor is not a mode, because it stays open while the author opens runs to add as scenes. */
export function openLessonEditorPanel(app: App): void {
  app.router.leaveBranch();
  closeProgramEditor(app);
  if (pageStore.getState().index !== null) void app.modes.showPage('simulate');
  getLessonStore(app.router.apps.simulate).setState({ writing: true });
}
