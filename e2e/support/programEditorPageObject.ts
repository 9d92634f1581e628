/** The Code page, as tests use it. */
import type { Locator, Page } from 'playwright/test';
import { expect } from './playwrightFixtures';
import { CommandPalettePage } from './commandPalettePageObject';
import { ConclavePage } from './conclavePageObject';
import { clearFocus } from './keyboardFocus';

type Language = 'JavaScript' | 'Python';
type TabName = 'Task' | 'Tests' | 'API' | 'Tutorial' | 'Run' | 'State' | 'Steps' | 'Console';

export class ProgramEditorPage {
  readonly panel: Locator;
  readonly code: Locator;
  readonly assignmentMenu: Locator;
  readonly fileMenu: Locator;
  readonly testSummary: Locator;
  /** The buttons that open the example solutions of a passed assignment. */
  readonly solutions: Locator;
  readonly runPane: Locator;
  readonly stateChanges: Locator;
  readonly openInSimulate: Locator;
  readonly error: Locator;
  /** The lines of the handler that ran last. */
  readonly handlerLines: Locator;
  readonly causeLine: Locator;
  readonly warnings: Locator;
  readonly warningLines: Locator;
  readonly runTests: Locator;
  readonly declinedNotice: Locator;
  /** The buttons of the dialog that asks before a shared program runs. */
  readonly consent: Readonly<Record<'run' | 'edit' | 'cancel', Locator>>;
  /** The Share dialog's button for code that has changed since it ran. */
  readonly updateShareLink: Locator;

  constructor(readonly page: Page) {
    this.panel = page.getByRole('main').filter({ has: page.locator('.code-toolbar') });
    this.assignmentMenu = this.panel.getByRole('button', { name: /^Assignment: / });
    this.fileMenu = this.panel.getByRole('button', { name: /^File: / });
    this.testSummary = this.panel.locator('.tests__summary');
    this.solutions = this.panel.getByRole('button', { name: /^Example: / });
    this.runPane = this.panel.getByRole('region', { name: 'Cluster', exact: true });
    this.stateChanges = this.panel.getByRole('list', { name: 'State changes' });
    this.openInSimulate = this.panel.getByRole('button', { name: 'Open in Simulate' });
    this.code = this.panel.getByRole('textbox', { name: 'Source code' });
    this.error = this.panel.locator('.editor__error');
    this.causeLine = this.panel.locator('.cm-cause');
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

  /** Acts as a user who chose JavaScript on an earlier visit. Call it before the editor loads. */
  async preferJavaScript(): Promise<void> {
    const prefer = (): void => {
      if (location.origin !== 'null') localStorage['conclave.programLanguage'] ??= 'javascript';
    };
    await this.page.addInitScript(prefer);
    await this.page.evaluate(prefer);
  }

  async open(language: Language = 'JavaScript'): Promise<void> {
    if (language === 'JavaScript') await this.preferJavaScript();
    await new ConclavePage(this.page).goToPage('Code');
    await expect(this.code).toBeVisible();
  }

  /** Loads the page with an assignment, and waits until its starter code runs. */
  async openAssignment(id: string, language: Language = 'JavaScript'): Promise<void> {
    if (language === 'JavaScript') await this.preferJavaScript();
    await this.page.goto(`./#assignment=${id}`);
    await expect(this.panel).toContainText('The cluster is running this code.');
  }

  language(name: Language): Locator {
    return this.panel.getByRole('group', { name: 'Language' }).getByRole('button', { name });
  }

  async chooseLanguage(name: Language): Promise<void> {
    await this.language(name).click();
  }

  /** Switches between the panes of a narrow page. */
  async showPane(name: 'Instructions' | 'Code' | 'Cluster'): Promise<void> {
    await this.panel
      .getByRole('group', { name: 'View', exact: true })
      .getByRole('button', { name })
      .click();
  }

  /** Returns the number of lines that are completely in view. */
  countVisibleLines(): Promise<number> {
    return this.panel.locator('.cm-scroller').evaluate((scroller) => {
      const { top, bottom } = scroller.getBoundingClientRect();
      const lines = [...scroller.querySelectorAll('.cm-line')];
      return lines
        .map((line) => line.getBoundingClientRect())
        .filter((line) => line.top >= top && line.bottom <= Math.min(bottom, innerHeight)).length;
    });
  }

  completion(name: string): Locator {
    return this.panel.getByRole('option', { name });
  }

  async openTab(name: TabName): Promise<void> {
    await this.panel.getByRole('tab', { name }).click();
  }

  async chooseAssignment(title: string): Promise<void> {
    await this.assignmentMenu.click();
    await this.page.getByRole('menuitemradio', { name: title }).click();
  }

  failedTest(title: string): Locator {
    return this.panel.getByRole('listitem').filter({ hasText: `Failed ${title}` });
  }

  async showFailedRun(title: string): Promise<void> {
    const test = this.failedTest(title);
    const name = test.getByRole('button', { name: title });
    if ((await name.getAttribute('aria-expanded')) === 'false') await name.click();
    await test.getByRole('button', { name: 'Show the run' }).click();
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
    await clearFocus(this.page);
    await new CommandPalettePage(conclave).run('Run many times');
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

  /** Keeps the tab from hearing of other tabs' changes, as if it were suspended. Call before the page loads. */
  async missOtherTabs(): Promise<void> {
    await this.page.addInitScript(() => {
      for (const type of ['storage', 'visibilitychange'])
        window.addEventListener(type, (event) => event.stopImmediatePropagation());
    });
  }

  async expectSource(source: string): Promise<void> {
    await expect(this.code.locator('.cm-line')).toHaveText(source.split('\n'));
  }

  /** Returns the examples that the file menu offers. */
  async listExamples(): Promise<readonly string[]> {
    await this.fileMenu.click();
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
    const chooser = this.page.waitForEvent('filechooser');
    await this.assignmentMenu.click();
    await this.page.getByRole('menuitem', { name: 'Open an assignment file' }).click();
    const buffer = Buffer.from(JSON.stringify(document));
    await (await chooser).setFiles({ name: 'lab.json', mimeType: 'application/json', buffer });
  }

  async openProgramFile(name: string, buffer: Buffer): Promise<void> {
    const chooser = this.page.waitForEvent('filechooser');
    await this.chooseFromFileMenu('Open');
    await (await chooser).setFiles({ name, mimeType: 'text/javascript', buffer });
  }

  async chooseFromFileMenu(name: string): Promise<void> {
    await this.fileMenu.click();
    await this.page.getByRole('menu').getByText(name).click();
  }
}
