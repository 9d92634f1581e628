/** Runs each kind of SCORM package in an independent runtime, and a copy of the site as Moodle hosts it. */
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { promisify } from 'node:util';
import { unzipSync } from 'fflate';
import type { Page } from 'playwright/test';
import { expectNoAxeViolations } from '../support/axeChecks';
import { ConclavePage } from '../support/conclavePageObject';
import { downloadFile } from '../support/fileTransfer';
import { findBullyWinner } from '../support/homeworkPageObject';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { ProgramEditorPage } from '../support/programEditorPageObject';
import { ScormLms } from '../support/scormLms';

test.use({ isolatedContext: true });

async function exportWithCli(source: string | object, ...options: string[]): Promise<Buffer> {
  const out = test.info().outputPath('package.zip');
  const isFile = typeof source === 'object';
  const run = promisify(execFile)(process.execPath, [
    'scripts/sim.mjs',
    'scorm',
    isFile ? '-' : source,
    '--out',
    out,
    ...options,
  ]);
  run.child.stdin?.end(isFile ? JSON.stringify(source) : undefined);
  await run;
  return readFile(out);
}

async function launch(page: Page, zip: Buffer): Promise<ScormLms> {
  const lms = new ScormLms(page);
  await lms.upload(zip);
  await lms.visit();
  return lms;
}

test(
  'Teach exports the same package as the CLI, with only what it needs',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await page.goto('./#teach');
    await conclave.button('Create').click();
    await conclave.menuItem('Export a SCORM package').click();
    await conclave.dialog.locator('input[type=file]').setInputFiles('examples/homework.json');
    await expect(conclave.dialog).toContainText(/variant of their username.*low-stakes work only/);
    await expectNoAxeViolations(page, 'SCORM export');
    const { bytes } = await downloadFile(conclave.button('Download package'));
    const list = (zip: Buffer) =>
      Object.entries(unzipSync(zip)).map(
        ([path, file]) => `${path} ${createHash('sha256').update(file).digest('hex')}`,
      );
    expect(list(bytes)).toEqual(list(await exportWithCli('examples/homework.json')));
    expect(list(bytes).join()).not.toMatch(/,sw\.js|\.bin|Interpreter|paxos|CodePage|TeachPage/);
    expect(bytes.length).toBeLessThan(2_000_000);

    await conclave.dialog.locator('input[type=file]').setInputFiles('examples/assignment.json');
    await expect(conclave.dialog).toContainText(/The package is about [7-9]\.\d MB/);
    await conclave.dialog.getByLabel('Students may use Python').uncheck();
    await expect(conclave.dialog).toContainText(/The package is about 2\.\d MB/);
    const [, size] = /about (\S+) MB/.exec(await conclave.dialog.innerText())!;
    const { bytes: lab } = await downloadFile(conclave.button('Download package'));
    expect(Math.abs(lab.length / 2 ** 20 - Number(size))).toBeLessThan(0.1);
    expect(list(lab).join()).not.toMatch(/\.bin|pythonInterpreter/);
    const lms = await launch(page, lab);
    await expect(lms.button('Python')).toBeDisabled();
    expect(await lms.submit()).toBe('0');
  },
);

test('warns that a score may not count in a visit without credit', FULL, async ({ page }) => {
  const lms = new ScormLms(page);
  Object.assign(lms.cmi.core, { credit: 'no-credit' });
  await lms.upload(await exportWithCli('examples/homework.json'));
  await lms.visit();
  await expect(lms.bar).toContainText('may not count');
  await lms.button('Submit').click();
  await expect(lms.dialog).toContainText('may not count');
  await lms.button('Submit now').click();
  await expect(lms.dialog).toContainText('was sent, but it may not count');
  await lms.button('Close').click();
  await expect(lms.bar).toContainText('Sent: 0%');
  expect(lms.cmi.core.score.raw).toBe('0');
});

test('homework resumes, survives an outage and is submitted once', FULL, async ({ page }) => {
  const sample = await import('../../src/grading/testing/sampleHomework');
  const homework = await sample.loadSampleHomework();
  const gradeText = async (content: string) =>
    (await sample.gradeAtOnce(homework, [{ path: '', content }])).students;
  const correct = String(
    (await sample.solveHomework(homework, 's1001')).answers[0]!.response!.value,
  );
  const lms = await launch(page, await exportWithCli('examples/homework.json'));
  const answer = lms.frame.getByLabel('Your answer (a number)');
  lms.isDown = true;
  await answer.fill(correct);
  await expect(lms.button('Change')).toHaveCount(0);
  await expect(lms.bar).toContainText('did not save your latest work');
  expect(await gradeText((await downloadFile(lms.button('Download my work'))).text)).toMatchObject([
    { id: 's1001', total: 2 },
  ]);
  Object.assign(lms, { isDown: false, isOffline: true, losesCommits: true });
  await lms.button('Submit').click();
  await lms.button('Submit now').click();
  await expect(lms.dialog).toContainText('did not confirm your score');
  await lms.button('Close').click();
  // After a canceled attempt to leave, Moodle calls every commit successful.
  await lms.bar.evaluate(() => window.dispatchEvent(new Event('beforeunload')));
  lms.isOffline = false;
  await lms.button('Submit').click();
  await lms.button('Submit now').click();
  await expect(lms.dialog).toContainText('reopen the activity');
  page.once('dialog', (prompt) => void prompt.accept());
  await page.goto('about:blank');
  lms.losesCommits = false;
  await lms.visit(true);

  await lms.visitAgain();
  await expect(answer).toHaveValue(correct);
  expect(await lms.submit()).toBe('33.33');
  await expect.poll(() => gradeText(lms.cmi.comments)).toMatchObject([{ total: 2 }]);
  await lms.visit();
  await lms.button('Result').click();
  await expect(lms.dialog).toContainText('Your score is 33.33%');
  await expect(lms.button('Submit now')).toHaveCount(0);
});

test('a lesson counts first answers, also after starting again', FULL, async ({ page }) => {
  const options = [
    { text: 'Right', right: true },
    { text: 'Wrong', right: false },
  ];
  const scenes = [1, 3].map((points) => ({
    title: `For ${points}`,
    scenario: { v: 2, algorithm: 'zookeeper', nodes: 3, untilMs: 5 },
    ask: { text: 'Which?', points, options },
  }));
  const lms = await launch(page, await exportWithCli({ v: 1, title: 'Q & <A>', scenes }));
  await lms.button(/Wrong/).click();
  await lms.button('Next').click();
  await lms.visitAgain();
  await lms.button(/Right/).click();
  await lms.button('Finish').click();
  await lms.button(/^(Restart|Start)/).click();
  await lms.button(/Right/).click();
  expect(await lms.submit()).toBe('75');
});

test('a lesson keeps its submitted score when it gains a question', FULL, async ({ page }) => {
  const options = [
    { text: 'Right', right: true },
    { text: 'Wrong', right: false },
  ];
  const scenario = { v: 2, algorithm: 'bully', nodes: 3, untilMs: 5 };
  const exportLesson = (...titles: string[]): Promise<Buffer> => {
    const scenes = titles.map((title) => ({ title, scenario, ask: { text: 'Which?', options } }));
    return exportWithCli({ v: 1, title: 'Growing', scenes }, '--resubmit');
  };
  const lms = await launch(page, await exportLesson('Old'));
  await lms.button(/Right/).click();
  await lms.button('Finish').click();
  expect(await lms.submit()).toBe('100');
  // Now only the LMS knows the score.
  await lms.button(/^(Restart|Start)/).click();
  await expect(lms.button(/Wrong/)).toBeVisible();
  await expect(lms.bar).toContainText('Saved');
  await lms.upload(await exportLesson('Old', 'New'));
  await lms.visit();
  await lms.button(/Right/).click();
  await lms.button('Submit').click();
  await expect(lms.dialog).toContainText(/1 of 2.*you keep your earlier score of 100%/);
  await expect(lms.dialog).not.toContainText('even if it is lower');
  await lms.button('Close').click();
  expect(await lms.submit()).toBe('100');
});

test('homework resumes at a step, and grades a task that continues it', FULL, async ({ page }) => {
  const scenario = { v: 2, algorithm: 'bully', nodes: 3, initial: { leader: 'n3' }, untilMs: 9000 };
  const task = { text: 'Elect n2.', goal: { when: 'seated', node: 'n2' }, actions: ['crash'] };
  const scenes = [
    { title: 'Still', scenario, until: { atMs: 0 } },
    { title: 'Step', continues: true, until: { atMs: 200 } },
    // The run is too slow to reach the goal before the student moves on.
    { title: 'Task', continues: true, task, show: { pace: 1 } },
  ];
  const lms = await launch(
    page,
    await exportWithCli({ v: 1, title: 'Steps', mode: 'homework', scenes }),
  );
  await lms.button('Next').click();
  await lms.visitAgain();
  await lms.frame.locator('footer').getByRole('button', { name: 'Replay' }).click();
  await lms.button('Next').click();
  await lms.button('Crash').click();
  await lms.frame.getByRole('menuitem', { name: 'n3' }).click();
  await expect(lms.frame.getByText('That will work.')).toBeVisible();
  await lms.button('Review').click();
  await expect(lms.frame.getByText('Task solved')).toBeVisible();
  expect(await lms.submit()).toBe('100');
});

test(
  'practice keeps its tally and a wrong first answer, and goes full screen',
  FULL,
  async ({ page }) => {
    const lms = await launch(page, await exportWithCli('practice:bully'));
    const givens = await lms.frame.getByRole('list', { name: 'Givens' }).innerText();
    await lms.frame.getByRole('radio', { name: findBullyWinner(givens), exact: true }).check();
    await lms.button('Check answer').click();
    await lms.visitAgain();
    await expect(lms.frame.getByText('1 correct of 1 answered')).toBeVisible();
    await lms.button('Next').click();
    await lms.frame.getByRole('textbox').fill('999');
    await lms.button('Check answer').click();
    await expect(lms.frame.getByText('Try once more.')).toBeVisible();
    await lms.visitAgain();
    await expect(lms.frame.getByText('Try once more.')).toBeVisible();
    await lms.button('Full screen').click();
    await expect
      .poll(() => page.evaluate(() => document.fullscreenElement?.tagName))
      .toBe('IFRAME');
    await lms.button('Exit full screen').click();
    expect(await lms.submit()).toBe('33.33');
  },
);

test(
  'a program resumes and is submitted again, and strict mode refuses a long one',
  FULL,
  async ({ page }) => {
    test.slow();
    const example = JSON.parse(await readFile('examples/assignment.json', 'utf8'));
    const lms = await launch(
      page,
      await exportWithCli({ ...example, tests: example.tests.slice(0, 1) }, '--resubmit'),
    );
    const code = lms.frame.locator('.cm-content');
    const type = async (source: string) => {
      await code.press('ControlOrMeta+a');
      await page.keyboard.insertText(source);
    };
    expect(await lms.submit()).toBe('0');
    await lms.button('Run').click();
    await expect(lms.button(/^(Play|Pause|Replay)$/)).toBeInViewport({ ratio: 1 });
    const solution = await readFile('examples/programs/bully.py', 'utf8');
    await type(solution);
    await lms.visitAgain();
    await expect(lms.button('Run tests')).toBeVisible();
    expect(await lms.submit()).toBe('100');

    const long = `# Long\n${solution}# ${createHash('shake256', { outputLength: 4000 }).digest('base64')}`;
    await type(long);
    await expect(lms.bar).toContainText('too large');
    expect((await downloadFile(lms.button('Download my work'))).text).toBe(long);
    lms.isStrict = false;
    page.once('dialog', (prompt) => void prompt.accept());
    await lms.visit();
    await expect(code).toContainText(solution.split('\n')[0]!);
    await type(long);
    await lms.visitAgain();
    await expect(code).toContainText('# Long');
  },
);

test(
  'a copy that Moodle hosts keeps a program when a login clears local storage',
  FULL,
  async ({ page, context }) => {
    await context.route('**/pluginfile.php/**', async (route, request) =>
      route.fulfill({
        // Like a browser, retry if the server has just closed an idle connection.
        response: await route.fetch({
          url: request.url().replace('pluginfile.php/', ''),
          maxRetries: 3,
        }),
      }),
    );
    const editor = new ProgramEditorPage(page);
    await page.goto('./pluginfile.php/#code');
    await editor.replaceCode('// Mine');
    const later = await context.newPage();
    await later.goto('./favicon.svg');
    await page.close();
    await later.evaluate(() => localStorage.clear());
    await later.goto('./pluginfile.php/#code');
    await expect(new ProgramEditorPage(later).code).toHaveText('// Mine');
    await later.close();
    await context.unrouteAll({ behavior: 'ignoreErrors' });
  },
);
