/** The page object for the Share dialog, and for the other ways to open a link or a file. */
import type { Locator } from 'playwright/test';
import type { ConclavePage } from './conclavePageObject';
import type { DownloadedFile } from './fileTransfer';
import { chooseFile, downloadFile } from './fileTransfer';
import { expect } from './playwrightFixtures';

export class SharePage {
  /** The button that opens the dialog. */
  readonly button: Locator;
  readonly link: Locator;
  /** The event and time at which the link opens. */
  readonly position: Locator;

  constructor(readonly conclave: ConclavePage) {
    this.button = conclave.button('Share');
    this.link = conclave.dialog.getByRole('textbox', { name: 'Link' });
    this.position = conclave.dialog.getByText(/^Opens at /);
  }

  /** Opens the dialog with its button, or from the More menu in a phone's lesson. */
  async open(): Promise<void> {
    if (await this.button.isVisible()) await this.button.click();
    else await this.conclave.chooseFromMenu('Share');
  }

  /** Needs the clipboard permissions. */
  async copyLink(): Promise<string> {
    await this.conclave.button('Copy link').click();
    await expect(this.conclave.button('Copied')).toBeVisible();
    return this.conclave.page.evaluate(() => navigator.clipboard.readText());
  }

  async readEmbedCode(): Promise<string> {
    const { dialog } = this.conclave;
    await dialog.getByText('Embed', { exact: true }).click();
    const code = dialog.getByRole('textbox', { name: 'Embed code' });
    await expect(code).toHaveValue(/^<iframe/);
    return code.inputValue();
  }

  /** The form must be open, in this dialog or in Publish. */
  async enterCourseSite(address: string): Promise<void> {
    const field = this.conclave.dialog.getByRole('textbox', { name: 'Course site URL' });
    await field.fill(address);
    await field.press('Enter');
  }

  saveFile(): Promise<DownloadedFile> {
    return downloadFile(this.conclave.button('Save as a file'));
  }

  /** Opens the dialog, and opens a file from it. An object is written as JSON. */
  async openFile(content: Buffer | object, name = 'scenario.json'): Promise<void> {
    await this.open();
    const bytes = Buffer.isBuffer(content) ? content : Buffer.from(JSON.stringify(content));
    await chooseFile(this.conclave.button('Open a file'), bytes, name);
  }

  /** Pastes text into the page, outside any field. */
  async paste(text: string): Promise<void> {
    await this.conclave.notices.evaluate((target, pasted) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text', pasted);
      target.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
    }, text);
  }
}
