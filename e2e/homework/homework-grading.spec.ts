/** Tests grading the answers to a lesson's tasks, and homework. The page must save the same file as the CLI. */
import { execFile } from 'node:child_process';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { Page } from 'playwright/test';
import type * as SampleAnswers from '../../src/lessons/testing/sampleAnswers';
import type * as SampleHomework from '../../src/lessons/testing/sampleHomework';
import { ConclavePage } from '../support/conclavePageObject';
import { GradingPage, TaskSubmissionPage } from '../support/gradingPageObject';
import { ExercisePage } from '../support/homeworkPageObject';
import { importBundled } from '../support/importBundled';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { SharePage } from '../support/sharePageObject';

async function writeInput(name: string, content: string | Buffer): Promise<string> {
  const path = test.info().outputPath(name);
  await writeFile(path, content);
  return path;
}

/** Returns the CSV file that `grade --out` writes, with links to the page's site. */
async function gradeWithCli(page: Page, ...args: string[]): Promise<Buffer> {
  const out = test.info().outputPath('grades.csv');
  const options = ['--out', out, '--base', page.url().replace(/#.*/, '')];
  await promisify(execFile)(process.execPath, ['scripts/sim.mjs', 'grade', ...args, ...options]);
  return readFile(out);
}

test(
  "copies an answer, grades a class and opens a student's run",
  FULL,
  async ({ page, context }) => {
    const { GRADING_TEST_LESSON, createSampleClassSubmissions } = await importBundled<
      typeof SampleAnswers
    >('src/lessons/testing/sampleAnswers.ts');
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    const { conclave, panel } = new ExercisePage(page);
    const [task, grading] = [new TaskSubmissionPage(conclave), new GradingPage(conclave)];
    await conclave.open();
    await page.evaluate(() => localStorage.setItem('conclave.name', 'An earlier student'));
    await new SharePage(conclave).openFile(GRADING_TEST_LESSON);
    await expect(panel).toContainText('Actions used: 0 of 2');
    await expect(task.submitUnfinished, 'nothing was done').toHaveCount(0);
    await page.keyboard.press('h');
    await page.keyboard.press('p');
    await task.submitUnfinished.click();
    await expect(panel).toContainText('Not solved yet. The link shows how far you got.');
    await page.keyboard.press('c');
    await expect(panel).toContainText('Solved. The link includes all of your actions.');
    await expect(task.nameField).toHaveValue('');
    await task.nameField.fill('Ada =1+1');
    const copied = await task.copyAnswer();

    const { text, expected } = await createSampleClassSubmissions();
    const answers = `Hello,\nhere is mine: ${copied}.\n${text}`;
    await grading.checkAnswers(answers);
    await expect(grading.rows).toHaveCount(expected.length + 2);
    await expect(grading.rows.nth(1)).toContainText(/Ada =1\+1.*Crash it.*Solved/);
    const lesson = await writeInput('lesson.json', JSON.stringify(GRADING_TEST_LESSON));
    const table = await gradeWithCli(page, lesson, await writeInput('answers.txt', answers));
    expect(`\ufeff${await grading.csvText.inputValue()}`).toBe(
      table.toString().replaceAll('\r\n', '\n'),
    );
    const solved = expected.filter((one) => one.solved).length + 1;
    await expect(grading.dialog).toContainText(`${solved} of ${expected.length + 1} solved`);

    await grading.openRun('Student 1');
    await expect(conclave.notices).toContainText(
      'You are viewing the answer submitted by Student 1.',
    );
    await expect(conclave.leaders).toHaveCount(2);
    await grading.allAnswers.click();
    await expect(grading.rows).toHaveCount(expected.length + 2);

    const csv = Buffer.from(`Link;Name;ID\r\n${copied};Zo\xeb;7\r\n;Bob;8\r\n`, 'latin1');
    await grading.openAnswers(csv);
    await expect(grading.rows).toHaveText([/Student/, /Zoë.*7.*Solved/, /Bob.*8.*No link/]);
    await expect(grading.dialog).toContainText('read as Windows-1252');
    const fromCli = await gradeWithCli(page, lesson, await writeInput('answers.txt', csv));
    expect((await grading.saveCsv()).text).toBe(fromCli.toString());
  },
);

test(
  'grades the homework of 120 students, and saves the same CSV file as the CLI',
  FULL,
  async ({ page }, info) => {
    const lesson = 'examples/homework.json';
    const { createSampleClass } = await importBundled<typeof SampleHomework>(
      'src/lessons/testing/sampleHomework.ts',
    );
    const sample = await createSampleClass();
    const inbox = info.outputPath('inbox');
    await mkdir(inbox, { recursive: true });
    for (const { path, content } of sample.files) await writeFile(join(inbox, path), content);

    const conclave = new ConclavePage(page);
    const grading = new GradingPage(conclave);
    await conclave.open();
    await conclave.pause();
    await grading.open();
    await grading.openLesson(await readFile(lesson));
    await grading.openRoster(Buffer.from(sample.roster));
    await expect(grading.dialog).toContainText('roster.csv: 120 students');
    await grading.addFolder(inbox);
    const graded = sample.expected.filter(({ status }) => status === 'graded');
    await expect(grading.dialog).toContainText(`${graded.length} students graded`, {
      timeout: 60_000,
    });

    await grading.showDetails('Bob');
    await expect(grading.dialog).toContainText(
      /“Bully”: Answered 999; the correct answer is \d+\./,
    );
    await grading.onlyToReview.check();
    const toReview = sample.expected.filter(
      (one) => one.flags.length > 0 || one.status === 'unreadable',
    );
    await expect(grading.students).toHaveCount(toReview.length);

    const roster = await writeInput('roster.csv', sample.roster);
    const fromCli = await gradeWithCli(page, lesson, inbox, '--roster', roster);
    expect((await grading.saveDetailedCsv()).bytes.toString('latin1')).toBe(
      fromCli.toString('latin1'),
    );
  },
);
