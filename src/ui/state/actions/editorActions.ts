/** Opens and closes the program editor and the lesson editor. */
import type { App } from '../context/appContext';
import { getMainApp } from '../context/currentMode';
import { isLessonMode } from '../modes/modeTransitions';
import { pageStore } from '../stores/globalUiStore';

/** Goes to Code with the program of the open run, or else with what Code last had open. */
export function openProgramEditor(app: App): void {
  const { mode, modes, controls, session } = getMainApp(app);
  const isRunShown = pageStore.getState().index === null && !isLessonMode(mode.getState());
  if (session.scenario.program === undefined || !isRunShown) return void modes.showPage('code');
  pageStore.setState({ dialog: null, loadError: null });
  if (mode.getState().kind === 'program') return;
  mode.send({ type: 'openEditor' });
  controls.changed('edited');
}

/** Goes to Simulate with the program's run. */
export function closeProgramEditor({ mode, controls }: App): void {
  if (mode.getState().kind !== 'program') return;
  mode.send({ type: 'closeEditor' });
  controls.changed('edited');
}

/** The lesson editor is not a mode, because it stays open while the author opens runs to add as scenes. */
export function openLessonEditorPanel(app: App): void {
  closeProgramEditor(app);
  if (pageStore.getState().index !== null) void app.modes.showPage('simulate');
  app.stores.lesson.setState({ writing: true });
}
