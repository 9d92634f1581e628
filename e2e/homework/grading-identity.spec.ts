/** Tests that grading belongs to its homework or lab, whatever the title. `gradingBackup-0.6.json` was saved by a build of 146164487. */
import { readFile } from 'node:fs/promises';
import type { Page } from 'playwright/test';
import { expectNoAxeViolations } from '../support/axeChecks';
import { ConclavePage } from '../support/conclavePageObject';
import { dropFile } from '../support/dropFile';
import { GradingPage } from '../support/gradingPageObject';
import { TeachPage } from '../support/learnPageObject';
import { openRun } from '../support/openRun';
import { expect, FULL, PAUSED, test } from '../support/playwrightFixtures';

test.use({ ...PAUSED, isolatedContext: true });

const readJson = async (path: string) => JSON.parse(await readFile(path, 'utf8'));
const toFile = (document: object): Buffer => Buffer.from(JSON.stringify(document));

async function restoreReleasedBackup(page: Page): Promise<void> {
  const conclave = new ConclavePage(page);
  await dropFile(page, await readJson('e2e/support/gradingBackup-0.6.json'));
  await expect(conclave.dialog).toContainText('Grading: Sheet 3');
  await conclave.button('Restore').click();
  await expect(conclave.notices).toContainText('The backup has been restored.');
}

async function expectReleasedClass(grading: GradingPage): Promise<void> {
  await expect(grading.rows).toHaveText([/Student/, /Ines a1.*0\.5/, /Omar a2.*No submission/]);
}

test(
  'a lab keeps its grading under a new title, and a namesake has its own',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    const grading = new GradingPage(conclave);
    const lab = await readJson('examples/assignment.json');
    const namesake = {
      ...(await readJson('examples/assignment-lowest-id.json')),
      title: lab.title,
    };
    await page.goto('./#grade');
    await grading.openLesson(toFile(lab));
    await grading.addFile('kim.js', Buffer.from('export default {{'));
    await grading.showDetails('kim');
    await grading.changeMark('1', 'Shown in the lab');

    await grading.openLesson(toFile(namesake));
    await expect(grading.storedGrading).toHaveText('Separate for this version');
    await expect(grading.main).toContainText('To continue that class, choose it above.');
    await grading.addFile('lea.js', Buffer.from('export default {{'));
    await expect(grading.students).toHaveText([/lea/]);

    await grading.openLesson(toFile({ ...lab, title: 'Lab 2' }));
    await expect(grading.students).toHaveText([/kim/]);
    await page.reload();
    await expect(grading.homework).toHaveText('Lab 2');
    await expect(grading.totals).toHaveText([/^1/]);
    await expect(grading.storedGrading).toHaveText(`Those of “${lab.title}”`);
    await expectNoAxeViolations(page, 'a renamed lab');

    await grading.storedGrading.click();
    await page.getByRole('option', { name: 'Separate for this version' }).click();
    await expect(grading.students).toHaveCount(0);
    await grading.openLesson(toFile(lab));
    await expect(grading.totals).toHaveText([/^1/]);
    await conclave.button('Delete them…').click();
    await conclave.button('Delete').click();
    await grading.openLesson(toFile(namesake));
    await expect(grading.students).toHaveText([/lea/]);
  },
);

test(
  'a file that was renamed since 0.6 keeps its class and its variants',
  FULL,
  async ({ page }) => {
    const grading = new GradingPage(await openRun(page));
    await restoreReleasedBackup(page);
    await grading.open();
    await grading.openLesson(toFile({ ...(await readReleasedHomework()), title: 'Bully' }));
    await expect(grading.homework).toHaveText('Bully');
    await expectReleasedClass(grading);
    await expect(grading.main).not.toContainText(
      /another lesson|Different homework version|Check your change/,
    );
  },
);

test('a backup from 0.6 reaches homework that the editor has renamed', FULL, async ({ page }) => {
  const conclave = await openRun(page);
  const [teach, grading] = [new TeachPage(conclave), new GradingPage(conclave)];
  await teach.open();
  await page.locator('input[name="Open file"]').setInputFiles({
    name: 'sheet.json',
    mimeType: 'application/json',
    buffer: toFile(await readReleasedHomework()),
  });
  await page.getByRole('textbox', { name: 'Homework title' }).fill('Bully');
  await teach.open();
  await teach.press('Grade', 'Bully');
  await expect(grading.homework).toHaveText('Bully');
  await grading.checkPastedAnswers('No link yet');
  await teach.open();
  await restoreReleasedBackup(page);
  await teach.press('Grade', 'Bully');
  await expectReleasedClass(grading);
  await expect(grading.pastedLinks).toHaveValue('No link yet');
});

test(
  'renamed homework keeps its class while its former file is a draft too',
  FULL,
  async ({ page }) => {
    const conclave = await openRun(page);
    const [teach, grading] = [new TeachPage(conclave), new GradingPage(conclave)];
    const title = page.getByRole('textbox', { name: 'Homework title' });
    const openFile = async (): Promise<void> => {
      await teach.open();
      const buffer = toFile(await readReleasedHomework());
      await page
        .locator('input[name="Open file"]')
        .setInputFiles({ name: 'sheet.json', mimeType: 'application/json', buffer });
      await expect(title).toHaveValue('Sheet 3');
    };
    await restoreReleasedBackup(page);
    await grading.open();
    await expectReleasedClass(grading);
    await openFile();
    await title.fill('Bully');
    await openFile();
    await teach.open();
    await teach.press('Grade', 'Bully');
    await expect(grading.homework).toHaveText('Bully');
    await expectReleasedClass(grading);
  },
);

test('two tabs keep each other’s additions and removals', FULL, async ({ page, context }) => {
  const [one, two] = [page, await context.newPage()].map(
    (tab) => new GradingPage(new ConclavePage(tab)),
  ) as [GradingPage, GradingPage];
  const add = async (grading: GradingPage, name: string): Promise<void> => {
    await grading.addFile(name, Buffer.from(name));
    await expect(grading.main).toContainText(`${name}: No submission link was found.`);
  };
  const listFiles = (grading: GradingPage) => grading.main.locator('.grading__file');
  await page.goto('./#grade');
  await one.openLesson(toFile(await readReleasedHomework()));
  await one.pastedLinks.fill('Removed\nKept');
  await add(one, 'removed.txt');
  await two.conclave.page.goto(page.url());
  await two.conclave.button('Remove removed.txt').click();
  await two.pastedLinks.fill('Kept\nSecond');
  await add(two, 'second.txt');
  await one.pastedLinks.fill('Removed\nKept\nFirst');
  await add(one, 'first.txt');
  await two.conclave.page.reload();
  for (const grading of [one, two]) {
    await expect(listFiles(grading)).toHaveText([/second/, /first/]);
    await expect(grading.pastedLinks).toHaveValue('Kept\nSecond\nFirst');
  }
});

test('a backup of other homework with the same title has its own class', FULL, async ({ page }) => {
  const conclave = await openRun(page);
  const grading = new GradingPage(conclave);
  const ask = { text: 'Who wins?', answer: { type: 'node', of: 'leader' } };
  const released = await readReleasedHomework();
  const namesake = { ...released, scenes: [{ title: 'Q', scenario: 'bully/tanenbaum', ask }] };
  await grading.open();
  await grading.openLesson(toFile(namesake));
  await grading.checkPastedAnswers('No link yet');
  await new TeachPage(conclave).open();
  await restoreReleasedBackup(page);
  await grading.open();
  await grading.openLesson(toFile(namesake));
  await expect(grading.pastedLinks).toHaveValue('No link yet');
  await expect(grading.main.locator('.grading__file')).toHaveCount(0);
  await grading.openLesson(toFile(released));
  await expectReleasedClass(grading);
});

async function readReleasedHomework(): Promise<object> {
  const { items } = await readJson('e2e/support/gradingBackup-0.6.json');
  return JSON.parse(JSON.parse(items.last));
}
