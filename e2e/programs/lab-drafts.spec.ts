/** Which draft a lab reopens after a reload, Back or a link. */
import { ConclavePage } from '../support/conclavePageObject';
import { downloadFile } from '../support/fileTransfer';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { ProgramEditorPage } from '../support/programEditorPageObject';

const createProgram = (note: string): string =>
  `export default { topology: 'ring', init: () => ({ leader: null }), onStart() {}, onMessage: {} }; // ${note}`;

test(
  "a reload keeps this tab's draft, whatever another tab saves",
  FULL,
  async ({ page, context }) => {
    const [first, second] = [
      new ProgramEditorPage(page),
      new ProgramEditorPage(await context.newPage()),
    ];
    await second.missOtherTabs();
    await first.openAssignment('ring');
    await first.run(createProgram('base'));
    await expect(first.panel).toContainText('The cluster is running this code.');
    await second.page.goto('./#assignment=ring');
    await expect(second.code).toContainText('base');
    await second.run(createProgram('finished'));
    await expect(second.panel).toContainText('The cluster is running this code.');
    await page.reload();
    await expect(first.code, 'the run is of outdated code').toContainText('finished');

    await first.replaceCode(createProgram('polished'));
    await second.replaceCode(createProgram('forked'));
    await expect(second.fileMenu).toHaveText('ring-2.js');
    await page.goto('./#assignment=bully');
    await expect(first.fileMenu).toHaveText('bully.js');
    await page.goto('./#assignment=ring');
    await expect(first.code).toContainText('polished');
    await page.reload();
    await expect(first.code).toContainText('polished');
    await second.page.reload();
    await expect(second.code).toContainText('forked');
    await second.page.close();
  },
);

test("an idle tab shows and downloads another tab's code", FULL, async ({ page, context }) => {
  const [first, second] = [
    new ProgramEditorPage(page),
    new ProgramEditorPage(await context.newPage()),
  ];
  await first.openAssignment('bully');
  await first.replaceCode(createProgram('sketch'));
  await second.page.goto('./#assignment=bully');
  await expect(second.code).toContainText('sketch');
  await second.replaceCode(createProgram('better'));
  await first.expectSource(createProgram('better'));
  await first.code.press('ControlOrMeta+z');
  await first.expectSource(createProgram('better'));

  const conclave = new ConclavePage(page);
  await conclave.goToPage('Learn');
  await second.replaceCode(createProgram('best'));
  await second.page.close();
  await conclave.goToPage('Code');
  await first.expectSource(createProgram('best'));
  await first.code.press('ControlOrMeta+z');
  await first.fileMenu.click();
  const { text } = await downloadFile(page.getByRole('menuitem', { name: /^Download/ }));
  expect(text).toBe(createProgram('best'));
  await first.replaceCode(createProgram('final'));
  await expect(first.fileMenu).toHaveText('bully.js');
});

test(
  'Back, a link and a new tab open the solution, and not a starter or an example',
  FULL,
  async ({ page, context }) => {
    const editor = new ProgramEditorPage(page);
    await editor.openAssignment('raft-election');
    await editor.replaceCode(createProgram('mine'));
    await editor.chooseLanguage('Python');
    await expect(editor.fileMenu).toHaveText('raft-election.py');
    await expect(editor.panel).toContainText('The cluster is running this code.');
    await page.goto('./#assignment=ring');
    await expect(editor.fileMenu).toHaveText('ring.py');
    await expect(editor.panel).toContainText('The cluster is running this code.');
    await page.goBack();
    await expect(editor.code).toContainText('mine');

    await page.getByRole('button', { name: 'Start again from the starter code' }).click();
    const other = new ProgramEditorPage(await context.newPage());
    await other.page.goto('./#code');
    await expect(other.code).toContainText('mine');
    await other.page.close();

    await editor.openBugHunt();
    await editor.code.press('Enter');
    await editor.runTests.click();
    await expect(editor.testSummary).toHaveText(/^[1-9]\d* of \d+ tests passed$/);
    await expect(page.getByRole('button', { name: 'Download my program' })).toHaveCount(0);
    await editor.chooseAssignment('No assignment');
    await editor.chooseAssignment('Raft leader election');
    await expect(editor.code).toContainText('mine');
  },
);
