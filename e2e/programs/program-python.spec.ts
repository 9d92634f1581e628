/** Writing a program in Python: the language switch, the editor's help, the tests and a share link. */
import { readFileSync } from 'node:fs';
import { ConclavePage } from '../support/conclavePageObject';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { ProgramEditorPage } from '../support/programEditorPageObject';
import { SharePage } from '../support/sharePageObject';

const SOLUTION = readFileSync(
  new URL('../../examples/programs/chang_roberts.py', import.meta.url),
  'utf8',
);

test('an assignment is solved in Python, and its link replays', FULL, async ({ page, context }) => {
  const [conclave, editor] = [new ConclavePage(page), new ProgramEditorPage(page)];
  const downloads: string[] = [];
  context.on('request', (request) => downloads.push(request.url()));
  await editor.openAssignment('ring');
  expect(downloads.join()).not.toMatch(/pythonInterpreter|\.bin/);
  await editor.code.press('ControlOrMeta+End');
  await page.keyboard.insertText('// My note');

  await editor.chooseLanguage('Python');
  await expect(editor.code).toContainText('class Ring(Node):');
  await expect(editor.panel).toContainText('self.leader is None until');
  await editor.code.press('ControlOrMeta+End');
  await editor.code.press('ArrowUp');
  await editor.code.press('End');
  await page.keyboard.type('\nif a && b:\nself.set');
  await expect(editor.completion('set_timer')).toBeVisible();
  await expect(editor.code).toContainText(`${' '.repeat(12)}self.set`, { useInnerText: true });
  await expect(editor.error).toContainText('Python has no');
  await page.keyboard.type('up = self.id');
  await expect(editor.completion('id').first()).toBeVisible();
  // CodeMirror ignores Enter in the first 75 ms of a completion list.
  await page.waitForTimeout(100);
  await page.keyboard.type('\nnext_line');
  await expect(editor.code).toContainText(/self\.id\s+next_line/, { useInnerText: true });

  await editor.chooseLanguage('JavaScript');
  await expect(editor.code).toContainText('// My note');
  await editor.run(
    SOLUTION.replace('self.leader = self.id', 'self.leader = self.id; print("I won")'),
  );
  await expect(editor.fileMenu).toHaveText(/\.py$/);
  await conclave.expectLeader('24');
  await editor.openTab('Console');
  await editor.consoleLine('I won').click();
  await expect(editor.handlerLines.first()).toContainText('@on_message("ELECTION")');
  const event = await conclave.event();
  const share = new SharePage(conclave);
  await share.open();
  const link = await share.link.inputValue();
  await conclave.closeDialog();
  await editor.runTests.click();
  await expect(editor.testSummary).toContainText('All 7 tests passed');
  expect(
    downloads.filter((url) => url.endsWith('.bin')),
    'workers share it',
  ).toHaveLength(1);

  const recipient = new ConclavePage(await context.newPage());
  await recipient.page.goto(link);
  await new ProgramEditorPage(recipient.page).consent.run.click();
  await expect(recipient.notices).toContainText(`reproduced exactly, up to event ${event}.`);
});

test(
  'a first lab starts in Python, and a reload keeps the solution open after a look at the other starter',
  FULL,
  async ({ page }) => {
    const [conclave, editor] = [new ConclavePage(page), new ProgramEditorPage(page)];
    await editor.openAssignment('ring', 'Python');
    await expect(editor.language('Python')).toHaveAttribute('aria-pressed', 'true');
    await expect(editor.code).toContainText('class Ring(Node):');
    await editor.run(`${SOLUTION}# Mine`);
    await conclave.expectLeader('24');
    await editor.chooseLanguage('JavaScript');
    await expect(editor.fileMenu).toHaveText(/\.js$/);
    await conclave.expectNoLeader();
    await editor.chooseLanguage('Python');
    await page.reload();
    await expect(conclave.node('24')).toBeVisible();
    await expect(editor.fileMenu).toHaveText(/\.py$/);
  },
);

test.describe(() => {
  test.use({ isolatedContext: true, reducedMotion: 'reduce', tolerated: [/ERR_FAILED/] });

  test(
    'a failed download can be repeated, and a slow one does not hold up JavaScript',
    FULL,
    async ({ page }) => {
      const editor = new ProgramEditorPage(page);
      const progress = page.getByRole('progressbar', { name: 'Downloading Python' });
      const expectRunning = (): Promise<void> =>
        expect(editor.panel).toContainText('The cluster is running this code.');
      await page.route(/\.bin$/, (route) => route.abort());
      await page.goto('./#assignment=ring');
      await expect(editor.error).toContainText('Python could not be downloaded');
      await editor.runTests.click();
      await expect(editor.panel.getByRole('tabpanel', { name: 'Tests' })).toContainText(
        'Python could not be downloaded',
      );

      let release = (): void => undefined;
      const held = new Promise<void>((resolve) => (release = resolve));
      await page.route(/\.bin$/, (route) => held.then(() => route.continue()));
      await editor.error.getByRole('button', { name: 'Try again' }).click();
      await expect(progress).toBeVisible();
      await editor.chooseLanguage('JavaScript');
      await expectRunning();
      await editor.chooseLanguage('Python');
      release();
      await expectRunning();
      await expect(progress).toBeHidden();
    },
  );
});

test.describe(() => {
  test.use({ isolatedContext: true });

  test('without WebAssembly, Code says so and downloads no interpreter', FULL, async ({ page }) => {
    const editor = new ProgramEditorPage(page);
    const downloads: string[] = [];
    page.on('request', (request) => downloads.push(request.url()));
    await page.addInitScript(() => Reflect.deleteProperty(globalThis, 'WebAssembly'));
    await page.goto('./#assignment=bully');
    const message = 'Programs need WebAssembly, which is turned off';
    for (const language of ['Python', 'JavaScript'] as const) {
      await editor.chooseLanguage(language);
      await expect(editor.error).toContainText(message);
      await editor.runTests.click();
      await expect(editor.panel.getByRole('tabpanel', { name: 'Tests' })).toContainText(message);
    }
    expect(downloads.join()).not.toMatch(/(python|javaScript)Interpreter|\.bin/);
  });
});
