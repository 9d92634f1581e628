/** The page object for the lesson editor while it edits homework. */
import type { Locator } from 'playwright/test';
import { CommandPalettePage } from './commandPalettePageObject';
import type { ConclavePage } from './conclavePageObject';
import type { DownloadedFile } from './fileTransfer';
import { downloadFile } from './fileTransfer';
import { expect } from './playwrightFixtures';

export class HomeworkEditorPage {
  readonly panel: Locator;
  /** The page's header, which names the algorithm of the open run. */
  readonly pageHeader: Locator;
  readonly error: Locator;
  readonly title: Locator;
  readonly questionTitle: Locator;
  readonly points: Locator;
  readonly hasVariants: Locator;
  readonly variantId: Locator;
  readonly variantAnswer: Locator;
  readonly answerSpread: Locator;
  readonly fewestDown: Locator;
  readonly alternativeOf: Locator;
  readonly alternativeLabels: Locator;
  readonly addAboutRun: Locator;
  readonly addAboutSameRun: Locator;
  readonly addMultipleChoice: Locator;
  readonly addAlternative: Locator;
  readonly customQuestion: Locator;
  readonly nextVariant: Locator;
  readonly preview: Locator;
  readonly saveAndShare: Locator;
  readonly grade: Locator;

  constructor(readonly conclave: ConclavePage) {
    const panel = conclave.page.getByRole('complementary', { name: 'Create a lesson' });
    this.panel = panel;
    this.pageHeader = conclave.page.locator('.title-row');
    this.error = panel.getByRole('alert');
    this.title = panel.getByRole('textbox', { name: 'Homework title' });
    this.questionTitle = panel.getByRole('textbox', { name: 'Question title' });
    this.points = panel.getByRole('spinbutton', { name: 'Points' });
    this.hasVariants = panel.getByRole('checkbox', {
      name: 'Give each student a different variant',
    });
    this.variantId = panel.getByRole('textbox', { name: 'Variant for student ID' });
    this.variantAnswer = panel.getByText(/^Answer for student/);
    this.answerSpread = panel.getByRole('table', { name: /answers in 100 sampled variants/ });
    this.fewestDown = panel.getByRole('spinbutton', { name: 'Down, besides the leader: minimum' });
    this.alternativeOf = panel.getByRole('combobox', { name: 'Alternative of' });
    this.alternativeLabels = panel.getByText(/Alternative \d of \d/);
    this.addAboutRun = this.button('About this run');
    this.addAboutSameRun = this.button('Add another question about this run');
    this.addMultipleChoice = this.button(/^Multiple choice$/);
    this.addAlternative = this.button('Add an alternative');
    this.customQuestion = this.button('Custom question');
    this.nextVariant = this.button('Next variant');
    this.preview = this.button('Preview');
    this.saveAndShare = this.button('Save and share');
    this.grade = this.button('Grade submissions');
  }

  private button(name: string | RegExp): Locator {
    return this.panel.getByRole('button', { name });
  }

  async open(): Promise<void> {
    await new CommandPalettePage(this.conclave).run('Create homework or exam');
  }

  /** Finds a question that the editor suggests for the run. */
  suggestion(text: string): Locator {
    return this.button(text);
  }

  /** Takes two clicks. */
  async addReadyMadeQuestion(topic: string, question: RegExp): Promise<void> {
    const summary = this.conclave.page.locator('summary', { hasText: new RegExp(`^${topic}`) });
    const details = this.panel.locator('details').filter({ has: summary });
    await details.locator('summary').click();
    await details.getByRole('checkbox', { name: question }).check();
  }

  async writeQuestion(text: string, answers: readonly string[]): Promise<void> {
    await this.panel.getByRole('textbox', { name: 'Question', exact: true }).fill(text);
    for (const [index, answer] of answers.entries())
      await this.panel.getByRole('textbox', { name: `Answer ${index + 1}` }).fill(answer);
  }

  async markCorrect(answer: number): Promise<void> {
    await this.panel.getByRole('radio', { name: `Answer ${answer} is correct` }).check();
  }

  saveFile(): Promise<DownloadedFile> {
    return downloadFile(this.button('Save the author’s file'));
  }

  /** Takes two clicks. `text` must be on the sheets. */
  async printSheets(count: number, text: string): Promise<void> {
    const { dialog, page } = this.conclave;
    await this.button('Print').click();
    await expect(dialog.getByRole('textbox')).toBeFocused();
    await page.keyboard.type(String(count));
    await expect(dialog.getByRole('status')).toContainText(String(count));
    await expect(dialog).toContainText(text);
    await dialog.getByRole('button', { name: 'Print', exact: true }).click();
  }
}
