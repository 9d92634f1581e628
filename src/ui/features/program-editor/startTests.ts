/** What the Run tests button and its shortcut do. */
import type { App } from '../../state/context/appContext';
import { assignmentStore } from './assignmentStore';
import { draftStore } from './draftStore';
import { selectEditorTab } from './editorTabStore';
import { runDraft } from './runDraft';
import { runTests, stopTests } from './testRunStore';

/** Also applies changed code to the cluster, so that the cluster, its errors and share links match the results. */
export function startTests(app: App): void {
  // The inspector takes the place of the tabs.
  app.stores.view.setState({ panel: null });
  selectEditorTab('tests');
  const { choice } = assignmentStore.getState();
  if (choice === null) return;
  app.controls.pause();
  runTests(choice);
  app.mode.onLeave(stopTests);
  if (app.session.scenario.program !== draftStore.getState().draft.source) void runDraft(app);
}
