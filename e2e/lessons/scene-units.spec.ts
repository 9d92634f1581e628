/** Tests that the lesson editor shows a scene's times in the scene's own unit. */
import { ConclavePage } from '../support/conclavePageObject';
import { LessonEditorPage } from '../support/lessonEditorPageObject';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { createShareLink } from '../support/runMomentShareLinks';

test('a Raft scene keeps its milliseconds while an exercise is open', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  const editor = new LessonEditorPage(conclave);
  await conclave.open(
    await createShareLink({ v: 2, algorithm: 'bully', nodes: 3, timing: 'textbook' }),
  );
  await editor.open();
  await editor.browseScenarios();
  await editor.addFromLibrary('raft split vote', 'Split vote Raft, intermediate');
  await conclave.closeDialog();
  await editor.editScene(1);
  await expect(conclave.clock).toContainText('ms');
  await conclave.undo.click();
  await expect(conclave.clock).toContainText('delay');
  await expect(editor.panel).toContainText(/Ends at [\d.,]+ m?s/);
});
