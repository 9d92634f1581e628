/** The program editor, as tests use it. */
import type { Locator, Page } from 'playwright/test';
import { expect } from './playwrightFixtures';
import { chooseAlgorithm } from './algorithmPicker';
import { ConclavePage } from './conclavePageObject';

export class ProgramEditorPage {
  readonly panel: Locator;
  readonly code: Locator;
  readonly error: Locator;
  /** The lines of the handler that ran last. */
  readonly handlerLines: Locator;
  readonly warnings: Locator;
  readonly warningLines: Locator;
  readonly runTests: Locator;
  readonly declinedNotice: Locator;
  /** The buttons of the dialog that asks before a shared program runs. */
  readonly consent: Readonly<Record<'run' | 'edit' | 'cancel', Locator>>;
  /** The Share dialog's button for code that has changed since it ran. */
  readonly updateShareLink: Locator;

  constructor(readonly page: Page) {
    this.panel = page.getByRole('complementary', { name: 'Program editor' });
    this.code = this.panel.getByRole('textbox', { name: 'Source code' });
    this.error = this.panel.locator('.editor__error');
    this.handlerLines = this.panel.locator('.cm-handler');
    this.warnings = this.panel.getByRole('listitem').filter({ hasText: /^Warning:/ });
    this.warningLines = this.panel.locator('.cm-warning');
    this.runTests = this.panel.getByRole('button', { name: 'Run tests' });
    this.declinedNotice = page.getByText('contains a program, which was not run');
    const findButton = (name: string): Locator => page.getByRole('button', { name, exact: true });
    this.consent = {
      run: findButton('Run program'),
      edit: findButton('Edit without running'),
      cancel: findButton('Cancel'),
    };
    this.updateShareLink = findButton('Run my code and update the link');
  }

  async open(): Promise<void> {
    await chooseAlgorithm(this.page, 'Write your own algorithm…');
    await expect(this.code).toBeVisible();
  }

  /** Loads the page with an assignment, and waits until its starter code runs. */
  async openAssignment(id: string): Promise<void> {
    await this.page.goto(`./#assignment=${id}`);
    await expect(this.panel).toContainText('The cluster is running this code.', {
      timeout: 30_000,
    });
  }

  language(name: 'JavaScript' | 'Python'): Locator {
    return this.panel.getByRole('button', { name, exact: true });
  }

  completion(name: string): Locator {
    return this.panel.getByRole('option', { name });
  }

  async openTab(name: 'Console' | 'API' | 'Tutorial' | 'Assignment' | 'Tests'): Promise<void> {
    await this.panel.getByRole('tab', { name }).click();
  }

  async chooseAssignment(id: string): Promise<void> {
    await this.openTab('Assignment');
    await this.panel.getByRole('combobox', { name: 'Assignment' }).selectOption(id);
  }

  /** Finds the assignment's title with the number of tests that pass. */
  testSummary(title: string): Locator {
    return this.panel.getByRole('button', { name: `${title}:` });
  }

  failedTest(title: string): Locator {
    return this.panel.getByRole('listitem').filter({ hasText: `Failed ${title}` });
  }

  async showFailedRun(title: string): Promise<void> {
    await this.failedTest(title).getByRole('button', { name: 'Show the run' }).click();
  }

  async runTestsByKeyboard(): Promise<void> {
    await this.code.press('ControlOrMeta+Shift+Enter');
  }

  consoleLine(text: string): Locator {
    return this.panel.getByRole('button', { name: text });
  }

  /** Opens the dialog that runs the program with many seeds, and starts it. */
  async runManyTimes(): Promise<void> {
    const conclave = new ConclavePage(this.page);
    await conclave.chooseFromMenu('Run many times');
    await conclave.dialog.getByRole('button', { name: /^Run/ }).first().click();
  }

  /** Follows the link from the embedded view, which runs no programs, to the full page. */
  async leaveEmbed(): Promise<void> {
    const link = this.page.getByRole('link', { name: 'Open in Conclave' });
    await this.page.goto((await link.getAttribute('href')) ?? '');
  }

  /** Uses the keyboard, because `fill` selects the text behind CodeMirror's back. */
  async replaceCode(source: string): Promise<void> {
    await this.code.press('ControlOrMeta+a');
    await this.page.keyboard.insertText(source);
  }

  /** Replaces the code and runs it. */
  async run(source: string): Promise<void> {
    await expect(this.panel).not.toContainText('Starting…');
    await this.replaceCode(source);
    await this.code.press('ControlOrMeta+Enter');
  }

  async expectSource(source: string): Promise<void> {
    await expect(this.code.locator('.cm-line')).toHaveText(source.split('\n'));
  }

  /** Returns the examples that the File menu offers. */
  async listExamples(): Promise<readonly string[]> {
    await this.panel.getByRole('button', { name: 'File', exact: true }).click();
    const items = this.page.getByRole('menuitem');
    await expect(items.first()).toBeVisible();
    const examples = await items.filter({ hasText: 'Example' }).allInnerTexts();
    await this.page.keyboard.press('Escape');
    return examples;
  }

  async openBugHunt(): Promise<void> {
    await this.openTab('Tutorial');
    await this.panel.getByRole('button', { name: 'Open Raft with a bug' }).click();
  }

  async openAssignmentFile(document: object): Promise<void> {
    await this.openTab('Assignment');
    const file = { name: 'lab.json', mimeType: 'application/json' };
    const buffer = Buffer.from(JSON.stringify(document));
    await this.panel.locator('.assignment input[type=file]').setInputFiles({ ...file, buffer });
  }

  async openProgramFile(name: string, buffer: Buffer): Promise<void> {
    const chooser = this.page.waitForEvent('filechooser');
    await this.chooseFromFileMenu('Open');
    await (await chooser).setFiles({ name, mimeType: 'text/javascript', buffer });
  }

  async chooseFromFileMenu(name: string): Promise<void> {
    await this.panel.getByRole('button', { name: 'File', exact: true }).click();
    await this.page.getByRole('menu').getByText(name).click();
  }
}
