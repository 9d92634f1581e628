/** The page objects for handing in a lesson's task, and for the dialog that grades tasks and homework. */
import type { Locator } from 'playwright/test';
import { CommandPalettePage } from './commandPalettePageObject';
import type { ConclavePage } from './conclavePageObject';
import type { DownloadedFile } from './fileTransfer';
import { downloadFile } from './fileTransfer';
import { expect } from './playwrightFixtures';

export class TaskSubmissionPage {
  readonly submitUnfinished: Locator;
  readonly nameField: Locator;

  constructor(readonly conclave: ConclavePage) {
    this.submitUnfinished = conclave.button('Submit unfinished');
    this.nameField = conclave.page.getByLabel('Your name (optional)');
  }

  /** Needs the clipboard permissions. */
  async copyAnswer(): Promise<string> {
    await this.conclave.button('Copy my answer').click();
    await expect(this.conclave.button('Copied')).toBeVisible();
    return this.conclave.page.evaluate(() => navigator.clipboard.readText());
  }
}

export class GradingPage {
  readonly dialog: Locator;
  readonly rows: Locator;
  readonly students: Locator;
  readonly totals: Locator;
  /** The results of checking task answers, as CSV. */
  readonly csvText: Locator;
  readonly pastedLinks: Locator;
  readonly homework: Locator;
  readonly grade: Locator;
  readonly onlyToReview: Locator;
  /** The button that returns from a student's run. */
  readonly allAnswers: Locator;

  constructor(readonly conclave: ConclavePage) {
    const { dialog } = conclave;
    this.dialog = dialog;
    this.rows = dialog.getByRole('row');
    this.students = dialog.getByRole('rowheader');
    this.totals = dialog.locator('td.homework-grading__total');
    this.csvText = dialog.locator('textarea[readonly]');
    this.pastedLinks = dialog.getByPlaceholder('Or paste links here');
    this.homework = dialog.getByRole('combobox', { name: 'Homework' });
    this.grade = dialog.getByRole('button', { name: 'Grade', exact: true });
    this.onlyToReview = dialog.getByLabel('Show only students to review');
    this.allAnswers = conclave.button('All answers');
  }

  async open(): Promise<void> {
    await new CommandPalettePage(this.conclave).run('grade', /^Grade submissions/);
  }

  /** Opens the dialog from the end of a lesson, and checks these answers. */
  async checkAnswers(text: string): Promise<void> {
    await this.conclave.button('For teachers: check answers').click();
    await this.checkPastedAnswers(text);
  }

  async checkPastedAnswers(text: string): Promise<void> {
    await this.dialog.getByRole('textbox', { name: 'Answers' }).fill(text);
    await this.conclave.button('Check').click();
  }

  private async chooseFile(label: string, name: string, buffer: Buffer): Promise<void> {
    const input = this.dialog.locator(`input[name="${label}"]`);
    await input.setInputFiles({ name, mimeType: 'text/plain', buffer });
  }

  openLesson(content: Buffer): Promise<void> {
    return this.chooseFile('Open lesson file', 'lesson.json', content);
  }

  openAnswers(content: Buffer): Promise<void> {
    return this.chooseFile('Open answers file', 'class.csv', content);
  }

  openRoster(content: Buffer): Promise<void> {
    return this.chooseFile('Open roster', 'roster.csv', content);
  }

  addFolder(path: string): Promise<void> {
    return this.dialog.locator('input[name="Add folder"]').setInputFiles(path);
  }

  async openRun(student: string): Promise<void> {
    await this.dialog.getByRole('button', { name: `Open run: ${student}`, exact: true }).click();
  }

  async showDetails(student: string): Promise<void> {
    await this.dialog.getByRole('button', { name: student }).first().click();
  }

  saveCsv(): Promise<DownloadedFile> {
    return downloadFile(this.conclave.button('Save as CSV'));
  }

  saveDetailedCsv(): Promise<DownloadedFile> {
    return downloadFile(this.conclave.button('Detailed CSV'));
  }
}
