/** Tests printing worksheets and exporting question banks from the page. */
import { readFileSync } from 'node:fs';
import { findAxeViolations } from '../support/axeChecks';
import { ConclavePage } from '../support/conclavePageObject';
import { dropFile } from '../support/dropFile';
import { LessonPage } from '../support/lessonPageObject';
import { expect, FULL, PAUSED, test } from '../support/playwrightFixtures';
import { QuestionBankPage, WorksheetPage } from '../support/worksheetPageObject';

test.use(PAUSED);

const HOMEWORK = readFileSync('examples/homework.json', 'utf8');

test('prints worksheets for a count and for a roster', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  const worksheets = new WorksheetPage(conclave);
  await conclave.open();
  await worksheets.openFromMenu();
  await worksheets.chooseLesson(HOMEWORK);
  await worksheets.count.fill('5');
  await expect(conclave.dialog).toContainText('5 sheets are ready');
  await expect(worksheets.sheets).toHaveCount(5);

  await worksheets.chooseRoster('Name,Student ID,Login\nAda Lovelace,1815,ada\n');
  await expect(worksheets.preview).toContainText('Ada Lovelace · ID 1815');
  await worksheets.takeIdsFrom('Login');
  await expect(worksheets.preview).toContainText('Ada Lovelace · ID ada');
  await worksheets.leaveOutAnswerKey();
  await expect(worksheets.printout).not.toContainText('Answer key');
  expect((await worksheets.download()).text).toContain('Ada Lovelace · ID ada');
});

test('exports the open lesson, and prints it', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  const [bank, worksheets] = [new QuestionBankPage(conclave), new WorksheetPage(conclave)];
  await conclave.open();
  // Homework mode would turn off the palette.
  await dropFile(page, { ...(JSON.parse(HOMEWORK) as object), mode: undefined });
  await expect(new LessonPage(conclave).panel).toContainText('Homework 1: leader election');
  await bank.openFromPalette();
  await expect(conclave.dialog).toContainText('4 questions with 80 variants');
  expect((await bank.download('Moodle')).text).toContain('<question type="numerical">');
  expect((await bank.download('Canvas')).text).toMatch(/^PK/);
  await page.keyboard.press('Escape');

  await worksheets.openFromPalette();
  await worksheets.count.fill('1001');
  await expect(conclave.dialog).toContainText('from 1 to 1000');
  await worksheets.count.fill('12');
  await expect(conclave.dialog).toContainText('12 sheets are ready');
  await expect(worksheets.answerKeyRows).toHaveCount(12);
  expect(await findAxeViolations(page)).toEqual([]);
});
