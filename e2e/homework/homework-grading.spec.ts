/** Tests grading the answers to a lesson's tasks, homework and programs. The page must save the same file as the CLI. */
import { execFile } from 'node:child_process';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { zipSync } from 'fflate';
import { writeXlsx } from 'hucre/xlsx';
import type { Page } from 'playwright/test';
import { expectNoAxeViolations } from '../support/axeChecks';
import { ConclavePage } from '../support/conclavePageObject';
import { downloadFile } from '../support/fileTransfer';
import { GradingPage, TaskSubmissionPage } from '../support/gradingPageObject';
import { HomeworkEditorPage } from '../support/homeworkEditorPageObject';
import { ExercisePage, HomeworkPage } from '../support/homeworkPageObject';
import { TeachPage } from '../support/learnPageObject';
import { LessonEditorPage } from '../support/lessonEditorPageObject';
import { openRun } from '../support/openRun';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { SharePage } from '../support/sharePageObject';

async function writeInput(name: string, content: string | Buffer): Promise<string> {
  const path = test.info().outputPath(name);
  await writeFile(path, content);
  return path;
}

/** Returns the CSV file that `--out` writes, with links to the page's site. */
async function gradeWithCli(page: Page, ...args: string[]): Promise<Buffer> {
  const out = test.info().outputPath('grades.csv');
  const options = ['--out', out, '--base', page.url().replace(/#.*/, '')];
  await promisify(execFile)(process.execPath, ['scripts/sim.mjs', ...args, ...options]);
  return readFile(out);
}

test(
  "copies an answer, grades a class and opens a student's run",
  FULL,
  async ({ page, context }) => {
    const { GRADING_TEST_LESSON, createSampleClassSubmissions } =
      await import('../../src/grading/testing/sampleAnswers');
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
    const table = await gradeWithCli(
      page,
      'grade',
      lesson,
      await writeInput('answers.txt', answers),
    );
    expect(`\ufeff${await grading.csvText.inputValue()}`).toBe(
      table.toString().replaceAll('\r\n', '\n'),
    );
    const solved = expected.filter((one) => one.solved).length + 1;
    await expect(grading.main).toContainText(`${solved} of ${expected.length + 1} solved`);

    await grading.openRun('Student 1');
    await expect(conclave.notices).toContainText(
      'You are viewing the answer submitted by Student 1.',
    );
    await expect(conclave.leaders).toHaveCount(2);
    await grading.allAnswers.click();
    await expect(grading.students).toHaveCount(expected.length + 1);

    const csv = Buffer.from(`Link;Name;ID\r\n${copied};Zo\xeb;7\r\n;Bob;8\r\n`, 'latin1');
    await grading.pastedLinks.clear();
    await grading.addFile('class.csv', csv);
    await expect(grading.rows).toHaveText([/Student/, /Zoë.*7.*Solved/, /Bob.*8.*No submission/]);
    await expectNoAxeViolations(page, 'answers to tasks');
    await expect(grading.main).toContainText('read as Windows-1252');
    const fromCli = await gradeWithCli(page, 'grade', lesson, await writeInput('answers.txt', csv));
    expect((await grading.saveDetailedCsv()).text).toBe(fromCli.toString());
  },
);

test(
  'grades the homework of 120 students, and saves the same CSV file as the CLI',
  FULL,
  async ({ page }, info) => {
    const lesson = 'examples/homework.json';
    const { createSampleClass } = await import('../../src/grading/testing/sampleHomework');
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
    await expect(grading.main).toContainText('120 students, with IDs');
    await grading.addFolder(inbox);
    const graded = sample.expected.filter(({ status }) => status === 'graded');
    await expect(grading.main).toContainText(`${graded.length} students graded`);

    await grading.showDetails('Bob');
    await expect(grading.main).toContainText(/Bully.*Answered 999; the correct answer is \d+\./);
    await grading.onlyToReview.check();
    const toReview = sample.expected.filter(
      (one) => one.flags.length > 0 || one.status === 'unreadable',
    );
    await expect(grading.students).toHaveCount(toReview.length);

    const roster = await writeInput('roster.csv', sample.roster);
    const fromCli = await gradeWithCli(page, 'grade', lesson, inbox, '--roster', roster);
    expect((await grading.saveDetailedCsv()).bytes.toString('latin1')).toBe(
      fromCli.toString('latin1'),
    );

    await grading.onlyToReview.uncheck();
    await grading.main.getByRole('button', { name: 'Open run: Bully' }).click();
    await expect(conclave.notices).toContainText(/Bob.*: Answered 999 · .*\?/);
  },
);

/** Student 1 has a namesake, every third writes Python, and the last sends nothing. */
async function createProgramClass(starter: string) {
  const [js, py] = await Promise.all(
    ['js', 'py'].map((type) => readFile(`examples/programs/bully.${type}`)),
  );
  const pdf = Buffer.from('%PDF-1.7\0');
  const files: Record<string, Uint8Array> = {};
  const rows = ['Identifier,Full name,Email address,Grade,Maximum grade'];
  for (let n = 1; n <= 120; n++) {
    const name = `Student ${n === 2 ? 1 : n}`;
    const folder = `${name}_${n}_assignsubmission_file`;
    rows.push(`Participant ${n},${name},s${n}@example.org,,10.00`);
    if (n === 120) continue;
    if (n % 5 === 0) files[`${folder}/report.pdf`] = pdf;
    if (n === 2) files[`${folder}/bully (1).txt`] = Buffer.from(starter);
    else if (n === 4)
      files[`${folder}/hang.js`] = Buffer.from(
        'Array.prototype.indexOf.call({ length: 2 ** 50 }, 1);',
      );
    else if (n % 3 === 0) files[`${folder}/solution.zip`] = zipSync({ 'src/bully.py': py! });
    else if (n !== 5) files[`${folder}/bully.js`] = js!;
  }
  return { zip: Buffer.from(zipSync(files)), roster: Buffer.from(rows.join('\n')) };
}

test('grades 120 programs like the CLI, and keeps a changed mark', FULL, async ({ page }) => {
  test.slow();
  const example = JSON.parse(await readFile('examples/assignment.json', 'utf8'));
  const assignment = Buffer.from(JSON.stringify({ ...example, tests: example.tests.slice(0, 1) }));
  const { zip, roster } = await createProgramClass(example.starter.join('\n'));
  const conclave = new ConclavePage(page);
  const grading = new GradingPage(conclave);
  await page.goto('./#grade');
  await grading.openLesson(assignment);
  await grading.openRoster(roster);
  await grading.addFile('class.zip', zip);
  await expect(grading.main).toContainText(/[1-9]\d*% graded/);
  await conclave.button('Cancel').click();
  await expect.poll(() => page.workers().length).toBe(0);
  await grading.grade.click();
  await expect(grading.students).toHaveCount(120);
  const fromCli = await gradeWithCli(
    page,
    'test',
    await writeInput('class.zip', zip),
    `--assignment=${await writeInput('short.json', assignment)}`,
    `--roster=${await writeInput('roster.csv', roster)}`,
  );
  expect((await grading.saveDetailedCsv()).text).toBe(fromCli.toString());

  await grading.showDetails('s2@example.org');
  await grading.main.getByLabel('Note').fill('A draft');
  await conclave.button('Open run: First election').click();
  await conclave.expectPage('Code');
  await grading.allAnswers.click();
  await expect(grading.main.getByLabel('Note')).toHaveValue('A draft');
  await grading.changeMark('2', '');
  await expect(grading.main).toContainText('Enter a number from 0 to 1.');
  await grading.changeMark('0,5', 'Shown in the lab.');
  await grading.main.getByLabel('Find a student').fill('s2');
  await expectNoAxeViolations(page, 'programs');
  await page.reload();
  const { text } = await grading.saveWorksheet();
  expect(text).toContain('Participant 1,10,');
  expect(text).toMatch(/Participant 2,5,.*from 0 to 0.5. Shown in the lab/);
  expect(text.match(/^Participant/gm)).toHaveLength(118);
  await conclave.button('Remove roster.csv').click();
  await expect(grading.students).toHaveCount(119);
  expect((await grading.saveWorksheet()).text).toContain('Participant 2,50,');
});

test('grades a group from a workbook, and saves a note with every key', FULL, async ({ page }) => {
  const grading = new GradingPage(new ConclavePage(page));
  const rows = [
    ['Identifier', 'Full name', 'Group', 'Grade', 'Maximum grade'],
    ['Participant 1', 'Li Wei', 'Larks', null, 10],
    ['Participant 2', 'Mo Ray', 'Owls', null, 10],
    ['Participant 3', 'Jo Ek', 'Owls', null, 10],
    ...Array.from({ length: 148 }, (_, at) => [`Participant ${at + 4}`, `Student ${at + 4}`]),
  ];
  const zip = zipSync({ 'Owls_1_assignsubmission_file/a.js': Buffer.from('export default {{') });
  await page.goto('./#grade');
  await grading.openLesson(await readFile('examples/assignment.json'));
  await grading.openRoster(Buffer.from(await writeXlsx({ sheets: [{ name: 'Class', rows }] })));
  await grading.addFile('class.zip', Buffer.from(zip));
  await expect(grading.main.locator('tbody tr:nth-child(-n + 3)')).toHaveText([
    /Mo Ray.*does not load/,
    /Jo Ek.*does not load/,
    /Li Wei.*No submission/,
  ]);

  const note = grading.main.getByLabel('Note');
  await grading.showDetails('Mo Ray');
  await note.pressSequentially('See');
  await page.reload();
  await grading.showDetails('Mo Ray');
  await note.press('End');
  await note.pressSequentially(' me');
  expect((await grading.saveWorksheet()).text).toMatch(/Participant 2,0,.*See me\./);

  await expect(grading.totals).toHaveCount(150);
  await grading.main.getByRole('combobox', { name: 'Rows' }).click();
  await page.getByRole('option', { name: '151–151 of 151' }).click();
  await expect(grading.students).toHaveText([/Student 151/]);
  await grading.main.getByLabel('Find a student').fill('Jo');
  await expect(grading.students).toHaveText([/Jo Ek/]);
});

test('grading offers a draft that was edited after it was chosen', FULL, async ({ page }) => {
  const conclave = await openRun(page);
  const [teach, grading] = [new TeachPage(conclave), new GradingPage(conclave)];
  const title = 'Counting messages';
  await teach.open();
  await teach.press('Set up', title);
  await conclave.expectPage('Simulate');
  await teach.open();
  await teach.press('Grade', title);
  await expect(grading.homework).toHaveText(title);
  await page.goBack();
  await teach.press('Set up', title);
  await page
    .getByRole('textbox', { name: /title$/ })
    .first()
    .fill('Sheet 1');
  await teach.open();
  await grading.open();
  await expect(grading.homework).toHaveText(title);
  await grading.useDraft.click();
  await expect(grading.homework).toHaveText('Sheet 1');
  await expect(grading.useDraft).toBeHidden();
});

test('corrects a range that ends early, when grading and in the editor', FULL, async ({ page }) => {
  const crash = { do: 'crash', node: 'leader', after: 1 };
  const scenario = {
    v: 2,
    algorithm: 'bully',
    nodes: 4,
    initial: { leader: 'n4' },
    commands: [100, 1112.154].map((atMs) => ({ atMs, ...crash })),
  };
  const options = [
    { text: 'Yes', right: { when: 'seated' } },
    { text: 'No', right: { not: { when: 'seated' } } },
  ];
  const ask = { text: 'Will a new leader be elected?', options };
  const scenes = [{ title: 'Crash', scenario, from: { atMs: 100 }, until: { atMs: 1112 }, ask }];
  const lesson = { v: 1, title: 'Two crashes', mode: 'homework', scenes };
  const buffer = Buffer.from(JSON.stringify(lesson));
  const homework = new HomeworkPage(page);
  const { conclave } = homework;
  await homework.openFile(lesson);
  await homework.enter('7');
  await homework.choice(/No$/).check();
  await homework.review.click();
  const link = await homework.copySubmissionLink();

  const grading = new GradingPage(conclave);
  await page.reload();
  await homework.proveAuthorship(buffer);
  await expect(page.getByRole('alert')).toContainText('The answer key is wrong for “Crash”.');
  await homework.grade.click();
  await expect(conclave.button('Correct the range')).toBeVisible();
  await grading.checkPastedAnswers(link);
  await expect(grading.totals).toHaveText([/^1/]);
  await conclave.button('Correct the range').click();
  await expect(grading.rows.last()).toContainText('Points kept from an earlier version');
  await expect(grading.totals).toHaveText([/^1/]);

  const editor = new LessonEditorPage(conclave);
  await conclave.goToPage('Teach');
  await page
    .locator('input[name="Open file"]')
    .setInputFiles({ name: 'old.json', mimeType: 'application/json', buffer });
  await expect(editor.error).toContainText('The answer key is wrong');
  await conclave.button('Correct the range').click();
  await expect(editor.error).toHaveCount(0);
  expect(JSON.parse((await editor.saveFile()).text)).toMatchObject({
    scenes: [{ until: { atMs: 1112.154, commands: 0 }, formerUntil: { atMs: 1112 } }],
  });
});

test(
  'hands out homework without its answers, and spares a mark in Moodle',
  FULL,
  async ({ page }) => {
    const homework = new HomeworkPage(page);
    const { conclave } = homework;
    const [editor, grading] = [new HomeworkEditorPage(conclave), new GradingPage(conclave)];
    await conclave.open();
    await editor.open();
    await editor.addMultipleChoice.click();
    await editor.writeQuestion('How many of five make a quorum?', ['Two', 'Three']);
    await editor.markCorrect(2);
    await conclave.button('Explain or remove answer 2').click();
    await editor.panel.getByRole('textbox', { name: /^Explanation/ }).fill('More than half.');
    await editor.saveAndShare.click();
    const authors = await editor.saveFile();
    const students = await downloadFile(conclave.button('Save the students’ file'));
    await conclave.button('Copy the link for students').click();
    const link = await editor.panel.locator('.writing__link').getByRole('textbox').inputValue();
    const { readLessonLink } = await import('../../src/lessons/lessonLinkEncoding');
    expect(await readLessonLink(link)).toMatchObject({ value: { lesson: { forStudents: true } } });
    expect(authors.text).toContain('More than half.');
    expect(students.text).not.toMatch(/"right"|More than half/);

    const refusal = 'Use the author’s file instead.';
    const copy = { name: 'copy.json', mimeType: 'application/json', buffer: students.bytes };
    await page.goto(link);
    await homework.proveAuthorship(students.bytes);
    await expect(page.getByRole('alert')).toContainText(refusal);
    await expect(homework.grade).toHaveCount(0);
    await homework.enter('s700');
    await homework.choice(/Three$/).check();
    await homework.review.click();
    const submission = await homework.copySubmissionLink();

    await page.goto('./#teach');
    await page.locator('input[name="Open file"]').setInputFiles(copy);
    await expect(page.getByText(refusal)).toBeVisible();
    await page.goto('./#grade');
    await page.locator('input[name="Open your file"]').setInputFiles(copy);
    await expect(page.getByRole('alert')).toContainText(refusal);
    await grading.homework.click();
    await page.getByRole('option', { name: /^Untitled/ }).click();
    await grading.openRoster(
      Buffer.from(
        'Identifier,Full name,ID number,Grade,Maximum grade,Last modified (grade),Feedback comments\nParticipant 4,Ann Ek,s700,7.00,10.00,-,One day late.',
      ),
    );
    await grading.checkPastedAnswers(submission);
    await expect(grading.totals).toHaveText([/^1/]);

    const entered = page.getByRole('region', { name: 'Entered in Moodle' });
    await expect(entered).toContainText(
      'Ann Ek: 7.00 in Moodle, 1 of 1 points here. One day late.',
    );
    await expectNoAxeViolations(page, 'entered in Moodle');
    expect((await grading.saveWorksheet()).text).not.toContain('Participant 4');
    await entered.getByText('Replace with').click();
    expect((await grading.saveWorksheet()).text).toContain('Participant 4,10,');
  },
);
