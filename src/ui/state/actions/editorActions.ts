/** Opens and closes the two editors, which share a column. */
import type { App } from '../context/appContext';
import { getMainApp } from '../context/currentMode';
import { pageStore } from '../stores/globalUiStore';

export function openProgramEditor(app: App): void {
  const { mode, controls } = getMainApp(app);
  pageStore.setState({ dialog: null, loadError: null });
  if (mode.getState().kind === 'program') return;
  mode.send({ type: 'openEditor' });
  // The URL may still describe the previous mode.
  controls.changed('edited');
}

export function closeProgramEditor({ mode, controls }: App): void {
  if (mode.getState().kind !== 'program') return;
  mode.send({ type: 'closeEditor' });
  controls.changed('edited');
}

/** The lesson editor is not a mode, because it stays open while the author opens runs to add as scenes. */
export function openLessonEditorPanel(app: App): void {
  closeProgramEditor(app);
  app.stores.lesson.setState({ writing: true });
}
