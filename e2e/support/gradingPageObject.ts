/** The page objects for handing in a lesson's task, and for the grading page. */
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
    this.submitUnfinished = conclave.button('Share my attempt');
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
  readonly main: Locator;
  readonly rows: Locator;
  readonly students: Locator;
  readonly totals: Locator;
  /** The results of checking task answers, as CSV. */
  readonly csvText: Locator;
  readonly pastedLinks: Locator;
  readonly homework: Locator;
  readonly storedGrading: Locator;
  readonly grade: Locator;
  readonly onlyToReview: Locator;
  readonly useDraft: Locator;
  /** The button that returns from a student's run. */
  readonly allAnswers: Locator;

  constructor(readonly conclave: ConclavePage) {
    const main = conclave.page.getByRole('main');
    this.main = main;
    this.rows = main.getByRole('row');
    this.students = main.getByRole('rowheader');
    this.totals = main.locator('td.grading__total');
    this.csvText = main.locator('textarea[readonly]');
    this.pastedLinks = main.getByPlaceholder('Or paste links here');
    this.homework = main.getByRole('combobox', { name: 'Material' });
    this.storedGrading = main.getByRole('combobox', { name: 'Submissions, roster and marks' });
    this.grade = main.getByRole('button', { name: 'Grade', exact: true });
    this.onlyToReview = main.getByLabel('Show only students to review');
    this.useDraft = conclave.button('Grade with the draft');
    this.allAnswers = conclave.button('Back to the grades');
  }

  async open(): Promise<void> {
    await new CommandPalettePage(this.conclave).run('grade', /^Grade submissions/);
  }

  /** Opens the page from the end of a lesson, and checks these answers. */
  async checkAnswers(text: string): Promise<void> {
    await this.conclave.button('For teachers: check answers').click();
    await expect(this.homework).not.toHaveText('Choose…');
    await this.checkPastedAnswers(text);
  }

  async checkPastedAnswers(text: string): Promise<void> {
    await this.pastedLinks.fill(text);
    await this.grade.click();
  }

  private async chooseFile(label: string, name: string, buffer: Buffer): Promise<void> {
    const input = this.main.locator(`input[name="${label}"]`);
    await input.setInputFiles({ name, mimeType: 'text/plain', buffer });
  }

  async openLesson(content: Buffer): Promise<void> {
    await this.chooseFile('Open your file', 'lesson.json', content);
    await expect(this.homework).not.toHaveText('Choose…');
  }

  addFile(name: string, content: Buffer): Promise<void> {
    return this.chooseFile('Add files', name, content);
  }

  openRoster(content: Buffer): Promise<void> {
    return this.chooseFile('Open roster', 'roster.csv', content);
  }

  addFolder(path: string): Promise<void> {
    return this.main.locator('input[name="Add folder"]').setInputFiles(path);
  }

  async openRun(student: string): Promise<void> {
    await this.showDetails(student);
    await this.main.getByRole('button', { name: 'Open run' }).first().click();
  }

  async showDetails(student: string): Promise<void> {
    await this.students.getByRole('button', { name: student }).first().click();
  }

  async changeMark(points: string, note: string): Promise<void> {
    await this.main.getByLabel(/^Your mark/).fill(points);
    await this.main.getByLabel('Note').fill(note);
  }

  saveWorksheet(): Promise<DownloadedFile> {
    return downloadFile(this.conclave.button('Moodle grading worksheet'));
  }

  saveDetailedCsv(): Promise<DownloadedFile> {
    return downloadFile(this.conclave.button('Detailed CSV'));
  }
}
