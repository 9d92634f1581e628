/** The page objects for the dialogs that print worksheets and export question banks. */
import type { Locator } from 'playwright/test';
import { CommandPalettePage } from './commandPalettePageObject';
import type { ConclavePage } from './conclavePageObject';
import type { DownloadedFile } from './fileTransfer';
import { chooseFile, downloadFile } from './fileTransfer';
import { chooseOption } from './select';

export class WorksheetPage {
  readonly count: Locator;
  readonly preview: Locator;
  /** Everything that would be printed. */
  readonly printout: Locator;
  readonly sheets: Locator;
  readonly answerKeyRows: Locator;

  constructor(readonly conclave: ConclavePage) {
    const { dialog, page } = conclave;
    this.count = dialog.getByRole('textbox', { name: 'Number of sheets' });
    this.preview = page.getByRole('region', { name: 'Print preview' });
    this.printout = page.locator('.print-sheet');
    this.sheets = this.printout.locator('.worksheet--sheet');
    this.answerKeyRows = this.printout.locator('.worksheet--key tbody tr');
  }

  async openFromMenu(): Promise<void> {
    await this.conclave.goToPage('Teach');
    await this.conclave.button('Create').click();
    await this.conclave.menuItem('Print worksheets').click();
  }

  async openFromPalette(): Promise<void> {
    await new CommandPalettePage(this.conclave).run('Print worksheets');
  }

  async chooseLesson(text: string): Promise<void> {
    await chooseFile(this.conclave.button('Choose file'), text);
  }

  async chooseRoster(content: Buffer | string): Promise<void> {
    await chooseFile(this.conclave.button('Use a roster'), content);
  }

  async takeIdsFrom(column: string): Promise<void> {
    await chooseOption(this.conclave.dialog.getByRole('combobox', { name: 'IDs from' }), column);
  }

  async leaveOutAnswerKey(): Promise<void> {
    const include = this.conclave.dialog.getByRole('combobox', { name: 'Include' });
    await chooseOption(include, 'Sheets only');
  }

  download(): Promise<DownloadedFile> {
    return downloadFile(this.conclave.button('Download HTML'));
  }
}

export class QuestionBankPage {
  constructor(readonly conclave: ConclavePage) {}

  async openFromPalette(): Promise<void> {
    await new CommandPalettePage(this.conclave).run('Export a question bank');
  }

  download(system: 'Moodle' | 'Canvas'): Promise<DownloadedFile> {
    return downloadFile(this.conclave.button(`Download for ${system}`));
  }
}
