/** What the Run tests button and its shortcut do. */
import type { App } from '../../../state/context/appContext';
import { assignmentStore, canAdoptCode, recordLabOfDraft } from '../drafts/assignmentStore';
import { showInstructions } from './codeLayoutStore';
import { draftStore, updateDraft } from '../drafts/draftStore';
import { openFailure } from './openFailure';
import { isSharedName } from '../drafts/programFiles';
import { runDraft } from './runDraft';
import { saveTestRun } from './savedTestRun';
import { chooseTest, hasPassedAllTests, runTests, stopTests } from './testRunStore';
import type { TestRun } from './testRunStore';

function showFirstFailure(app: App, run: TestRun): void {
  for (const [index, result] of run.results.entries()) {
    if (typeof result === 'string' || result.passed) continue;
    chooseTest(index);
    // The user may have gone on to other code in the meantime.
    if (draftStore.getState().draft.source === run.draft.source) void openFailure(app, result, run);
    return;
  }
}

/**
 * A file that passes a test becomes the assignment's draft, so that the assignment reopens with it.
 * A shared program may be someone else's attempt, so it must pass them all.
 */
function keepSolution(run: TestRun): void {
  const { draft, choice, results } = run;
  const belongs = isSharedName(draft.name)
    ? hasPassedAllTests(run)
    : results.some((one) => typeof one !== 'string' && one.passed);
  if (belongs && draftStore.getState().draft.id === draft.id && canAdoptCode())
    updateDraft({ assignment: choice.reference });
}

/** Also applies changed code to the cluster, so that the cluster, its errors and share links match the results. */
export function startTests(app: App): void {
  // The inspector takes the place of the instructions.
  app.stores.view.setState({ panel: null });
  showInstructions('tests');
  const { choice } = assignmentStore.getState();
  if (choice === null) return;
  recordLabOfDraft();
  app.controls.pause();
  runTests(choice, (run) => {
    keepSolution(run);
    saveTestRun(run);
    showFirstFailure(app, run);
  });
  app.mode.onLeave(stopTests);
  if (app.session.scenario.program !== draftStore.getState().draft.source) void runDraft(app);
}
