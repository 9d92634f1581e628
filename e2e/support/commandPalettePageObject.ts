/** The page object for the command palette. */
import type { Locator } from 'playwright/test';
import type { ConclavePage } from './conclavePageObject';
import { expect } from './playwrightFixtures';

export class CommandPalettePage {
  readonly field: Locator;
  readonly options: Locator;
  /** The option that Enter runs. */
  readonly highlighted: Locator;
  readonly noMatches: Locator;

  constructor(readonly conclave: ConclavePage) {
    const { dialog } = conclave;
    this.field = dialog.getByRole('combobox', { name: 'Search' });
    this.options = dialog.getByRole('option');
    this.highlighted = dialog.getByRole('option', { selected: true });
    this.noMatches = dialog.getByText(/^No results/);
  }

  async open(): Promise<void> {
    await this.conclave.page.keyboard.press('ControlOrMeta+k');
    await expect(this.field).toBeFocused();
  }

  async openFromMenu(): Promise<void> {
    await this.conclave.chooseFromMenu('Search');
  }

  option(name: string | RegExp): Locator {
    return this.conclave.dialog.getByRole('option', { name });
  }

  /** Opens the palette, searches for `query` and clicks the first option with this name. */
  async run(query: string, name: string | RegExp = query): Promise<void> {
    await this.open();
    await this.field.fill(query);
    await this.option(name).first().click();
  }
}
