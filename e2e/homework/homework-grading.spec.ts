/** Tests grading the homework of 120 students. The page must save the same file as the CLI. */
import { execFile } from 'node:child_process';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type * as Fixtures from '../../src/lessons/testing/sampleHomework';
import { ConclavePage } from '../support/conclavePageObject';
import { importBundled } from '../support/importBundled';
import { expect, FULL, test } from '../support/playwrightFixtures';

const LESSON = 'examples/homework.json';
const runNode = (...args: string[]): Promise<unknown> =>
  promisify(execFile)(process.execPath, args);

test('grades a homework, and saves the same CSV file as the CLI', FULL, async ({ page }, info) => {
  test.setTimeout(180_000);
  const folder = info.outputPath();
  const [inbox, roster] = [join(folder, 'inbox'), join(folder, 'roster.csv')];
  await mkdir(inbox, { recursive: true });
  const fixtures = await importBundled<typeof Fixtures>('src/lessons/testing/sampleHomework.ts');
  const sample = await fixtures.createSampleClass();
  await writeFile(roster, sample.roster);
  for (const { path, content } of sample.files) await writeFile(join(inbox, path), content);

  const conclave = new ConclavePage(page);
  await conclave.open();
  const { dialog } = conclave;
  await conclave.pause();
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill('grade');
  await page
    .getByRole('option', { name: /^Grade submissions/ })
    .first()
    .click();
  await dialog.locator('input[name="Open lesson file"]').setInputFiles(LESSON);
  await dialog.locator('input[name="Open roster"]').setInputFiles(roster);
  await expect(dialog).toContainText('roster.csv: 120 students');
  await dialog.locator('input[name="Add folder"]').setInputFiles(inbox);
  const graded = sample.expected.filter(({ status }) => status === 'graded');
  await expect(dialog).toContainText(`${graded.length} students graded`, { timeout: 60_000 });

  await dialog.getByRole('button', { name: 'Bob' }).first().click();
  await expect(dialog).toContainText(/“Bully”: Answered 999; the correct answer is \d+\./);
  await dialog.getByLabel('Show only students to review').check();
  const toReview = sample.expected.filter(
    (one) => one.flags.length > 0 || one.status === 'unreadable',
  );
  await expect(dialog.getByRole('rowheader')).toHaveCount(toReview.length);

  const [download] = await Promise.all([
    page.waitForEvent('download'),
    conclave.button('Detailed CSV').click(),
  ]);
  const out = join(folder, 'cli.csv');
  const options = ['--roster', roster, '--out', out, '--base', page.url().replace(/#.*/, '')];
  await runNode('scripts/sim.mjs', 'grade', LESSON, inbox, ...options);
  expect(await readFile(await download.path(), 'latin1')).toBe(await readFile(out, 'latin1'));
});
