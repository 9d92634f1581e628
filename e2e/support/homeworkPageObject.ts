/** The page objects for the student's side of homework and practice, and for a submission's receipt. */
import type { Locator, Page } from 'playwright/test';
import { ConclavePage } from './conclavePageObject';
import { dropFile } from './dropFile';
import type { DownloadedFile } from './fileTransfer';
import { downloadFile } from './fileTransfer';
import { expect } from './playwrightFixtures';

/** The questions of a lesson with typed or ticked answers. */
export class ExercisePage {
  readonly conclave: ConclavePage;
  readonly panel: Locator;
  readonly givens: Locator;
  readonly figure: Locator;
  readonly question: Locator;
  /** The terms in the question that open their definition. */
  readonly glossaryTerms: Locator;
  readonly number: Locator;
  readonly verdict: Locator;
  readonly next: Locator;
  readonly back: Locator;
  readonly skip: Locator;
  readonly check: Locator;
  readonly finish: Locator;
  readonly anotherOne: Locator;
  readonly watchRun: Locator;
  readonly practiceLabel: Locator;

  constructor(readonly page: Page) {
    this.conclave = new ConclavePage(page);
    this.panel = page.getByRole('complementary', { name: 'Lesson', exact: true });
    this.givens = this.panel.getByRole('list', { name: 'Givens' });
    this.figure = this.panel.getByRole('img').first();
    this.question = this.panel.locator('#lesson-ask');
    this.glossaryTerms = this.question.getByRole('button');
    this.number = this.panel.getByLabel('Your answer (a number)');
    this.verdict = this.panel.getByRole('status');
    this.next = this.button('Next');
    this.back = this.button('Back');
    this.skip = this.button('Skip');
    this.check = this.button('Check answer');
    this.finish = this.button('Finish');
    this.anotherOne = this.button('Another one');
    this.watchRun = this.button('Watch the run');
    this.practiceLabel = this.panel.getByText('Practice', { exact: true });
  }

  protected button(name: string): Locator {
    return this.panel.getByRole('button', { name, exact: true });
  }

  /** Loads the page and drops a lesson file on it. */
  async openFile(lesson: object): Promise<void> {
    await this.conclave.open();
    await dropFile(this.page, lesson);
    await expect(this.panel).toBeVisible();
  }

  /** Finds an answer of a question with one correct answer. */
  choice(name: string | RegExp): Locator {
    return this.panel.getByRole('radio', { name, exact: true });
  }

  async tickNodes(...names: string[]): Promise<void> {
    for (const name of names) await this.panel.getByRole('checkbox', { name }).check();
  }

  async openPracticeTopics(): Promise<void> {
    await this.conclave.goToPage('Learn');
    await this.conclave.page.getByRole('link', { name: 'Practice', exact: true }).click();
    await expect(this.practiceTopic(/Bully/)).toBeVisible();
  }

  practiceTopic(name: RegExp): Locator {
    return this.conclave.page.getByRole('main').getByRole('link', { name }).first();
  }

  async openWorkedSolution(): Promise<void> {
    await this.button('Worked solution').click();
    await expect(this.conclave.dialog.getByRole('heading', { name: 'Round 1' })).toBeVisible();
  }
}

export class HomeworkPage extends ExercisePage {
  readonly idField = this.panel.getByRole('textbox', { name: 'Student ID' });
  readonly nameField = this.panel.getByRole('textbox', { name: 'Name (optional)' });
  readonly changeId = this.button('Change');
  readonly review = this.panel.getByRole('button', { name: /^Review( and submit)?$/ });
  readonly endPreview = this.button('End preview');
  readonly play = this.conclave.button('Play');
  /** The tools that only the homework's author is offered. */
  readonly print = this.instructorButton('Print');
  readonly grade = this.instructorButton('Grade');
  readonly receiptRows = this.conclave.dialog.getByRole('row');
  readonly gradeReceipt = this.conclave.button('For lecturers: grade this submission');

  private instructorButton(name: string): Locator {
    return this.page.getByRole('group', { name: 'For instructors' }).getByRole('button', { name });
  }

  /** Every visit starts with this, a reload included. */
  async enter(id: string, name?: string): Promise<void> {
    if (name !== undefined) await this.nameField.fill(name);
    await this.idField.fill(id);
    await this.idField.press('Enter');
    await expect(this.panel).toContainText(`Student ID: ${id}`);
  }

  /** Goes from the review screen to the scene with this title. */
  async editAnswer(title: string): Promise<void> {
    await this.button(title).click();
  }

  async copySubmissionLink(): Promise<string> {
    await this.button('Copy submission link').click();
    return this.panel.getByRole('textbox', { name: 'Submission link' }).inputValue();
  }

  downloadSubmission(): Promise<DownloadedFile> {
    return downloadFile(this.button('Download submission file'));
  }

  /** Shows that the user is the author, by choosing the homework's file. */
  async proveAuthorship(buffer: Buffer): Promise<void> {
    await this.page.getByText('For instructors').click();
    await this.page
      .locator('input[name="Choose homework file"]')
      .setInputFiles({ name: 'homework.json', mimeType: 'application/json', buffer });
  }
}

/** The highest ID has crashed, so the next highest that is not down wins. */
export function findBullyWinner(givens: string): string {
  const ids = /Nodes (.*?) run /.exec(givens)?.[1]?.match(/\d+/g) ?? [];
  const down: readonly string[] = /[^.]* also down/.exec(givens)?.[0].match(/\d+/g) ?? [];
  const others = ids.filter((id) => !down.includes(id));
  return String(others.map(Number).sort((a, b) => b - a)[1]);
}
