/**
 * Tests submitting an answer and grading a class. The page must give the same results as the CLI.
 */
import { execFile } from 'node:child_process';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type * as Fixtures from '../../src/lessons/testing/sampleAnswers';
import { ConclavePage } from '../support/conclavePageObject';
import { importBundled } from '../support/importBundled';
import { expect, FULL, test } from '../support/playwrightFixtures';

const execFileAsync = promisify(execFile);

/** Returns the CSV that `sim grade --out` writes. */
async function gradeWithCli(
  lessonFile: Buffer,
  answers: string | Buffer,
  base: string,
): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'conclave-'));
  try {
    const [lesson, text] = [join(folder, 'lesson.json'), join(folder, 'answers.txt')];
    await writeFile(lesson, lessonFile);
    await writeFile(text, answers);
    const out = join(folder, 'grades.csv');
    const args = ['scripts/sim.mjs', 'grade', lesson, text, '--out', out, '--base', base];
    await execFileAsync(process.execPath, args);
    return await readFile(out, 'utf8');
  } finally {
    await rm(folder, { recursive: true });
  }
}

test(
  "copies an answer, grades a class and opens a student's run",
  FULL,
  async ({ page, context }) => {
    const { GRADING_TEST_LESSON, createSampleClassSubmissions } = await importBundled<
      typeof Fixtures
    >('src/lessons/testing/sampleAnswers.ts');
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    const conclave = new ConclavePage(page);
    await conclave.open();
    await page.keyboard.press('s');
    const buffer = Buffer.from(JSON.stringify(GRADING_TEST_LESSON));
    await page
      .locator('input[type=file]')
      .setInputFiles({ name: 'lesson.json', mimeType: 'application/json', buffer });
    const lesson = page.getByRole('complementary', { name: 'Lesson' });
    await expect(lesson).toContainText('Actions used: 0 of 2');
    await expect(conclave.button('Submit unfinished'), 'nothing was done').toHaveCount(0);
    await page.keyboard.press('h');
    await page.keyboard.press('p');
    await conclave.button('Submit unfinished').click();
    await expect(lesson).toContainText('Not solved yet. The link shows how far you got.');
    await page.keyboard.press('c');
    await expect(lesson).toContainText('Solved. The link includes all of your actions.');
    await lesson.getByRole('textbox', { name: 'Your name (optional)' }).fill('Ada =1+1');
    await conclave.button('Copy my answer').click();
    await expect(lesson.getByRole('button', { name: 'Copied' })).toBeVisible();
    const copied = await page.evaluate(() => navigator.clipboard.readText());

    const { text, expected } = await createSampleClassSubmissions();
    const answers = `Hello,\nhere is mine: ${copied}.\n${text}`;
    await conclave.button('For teachers: check answers').click();
    await conclave.dialog.getByRole('textbox', { name: 'Answers' }).fill(answers);
    await conclave.button('Check').click();
    const rows = conclave.dialog.getByRole('row');
    await expect(rows).toHaveCount(expected.length + 2);
    await expect(rows.nth(1)).toContainText(/Ada =1\+1.*Crash it.*Solved/);
    const table = await conclave.dialog.locator('textarea[readonly]').inputValue();
    expect(`\ufeff${table}`).toBe(
      (await gradeWithCli(buffer, answers, page.url())).replaceAll('\r\n', '\n'),
    );
    const solved = expected.filter((one) => one.solved).length + 1;
    await expect(conclave.dialog).toContainText(`${solved} of ${expected.length + 1} solved`);

    await conclave.dialog.getByRole('button', { name: 'Open run: Student 1', exact: true }).click();
    await expect(conclave.notices).toContainText(
      'You are viewing the answer submitted by Student 1.',
    );
    await expect(conclave.leaders).toHaveCount(2);
    await conclave.button('All answers').click();
    await expect(rows).toHaveCount(expected.length + 2);

    const csv = Buffer.from(`Link;Name;ID\r\n${copied};Zo\xeb;7\r\n;Bob;8\r\n`, 'latin1');
    await conclave.dialog
      .locator('input[name="Open file"]')
      .setInputFiles({ name: 'class.csv', mimeType: 'text/csv', buffer: csv });
    await expect(rows).toHaveText([/Student/, /Zoë.*7.*Solved/, /Bob.*8.*No link/]);
    await expect(conclave.dialog).toContainText('read as Windows-1252');
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      conclave.button('Save as CSV').click(),
    ]);
    expect(await readFile(await download.path(), 'utf8')).toBe(
      await gradeWithCli(buffer, csv, page.url()),
    );
  },
);
