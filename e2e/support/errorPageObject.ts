/** The page object for what is shown when a section, the whole page, a link or a file fails. */
import type { Locator } from 'playwright/test';
import type { ConclavePage } from './conclavePageObject';
import type { DownloadedFile } from './fileTransfer';
import { downloadFile } from './fileTransfer';
import { expect } from './playwrightFixtures';

export class ErrorPage {
  /** Every error message on the page. */
  readonly alert: Locator;
  /** The screen that replaces the page after a crash. */
  readonly crashScreen: Locator;
  readonly crashButtons: Locator;
  readonly startOver: Locator;
  /** Offered when a link or file cannot be opened. */
  readonly keepMyWork: Locator;
  readonly openDefaultScenario: Locator;

  constructor(readonly conclave: ConclavePage) {
    this.alert = conclave.page.getByRole('alert');
    this.crashScreen = this.message('Something went wrong');
    this.crashButtons = this.crashScreen.getByRole('button');
    this.startOver = conclave.button('Start over');
    this.keepMyWork = conclave.button('Keep my work');
    this.openDefaultScenario = conclave.button('Open the default scenario');
  }

  message(text: string | RegExp): Locator {
    return this.alert.filter({ hasText: text });
  }

  /** The node states that take the place of a cluster view that cannot be drawn. */
  get nodeStates(): Locator {
    const message = this.message('The cluster view stopped working');
    return message.getByRole('list', { name: 'Node states' });
  }

  async retry(message: Locator): Promise<void> {
    await message.getByRole('button', { name: /^(Try again|Reload panel)$/ }).click();
    await expect(message).toHaveCount(0);
  }

  async close(message: Locator): Promise<void> {
    await message.getByRole('button', { name: 'Close' }).click();
    await expect(message).toHaveCount(0);
  }

  saveRun(): Promise<DownloadedFile> {
    return downloadFile(this.conclave.button('Save run as a file'));
  }

  /** Needs the clipboard permissions. */
  async copyLink(): Promise<string> {
    await this.conclave.button('Copy link').click();
    await expect(this.crashScreen.getByRole('status')).toHaveText(
      'Link copied. Links open only on this computer.',
    );
    return this.conclave.page.evaluate(() => navigator.clipboard.readText());
  }
}
