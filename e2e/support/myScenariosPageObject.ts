/** The page object for a run's name, its saving, and My scenarios. */
import type { Locator } from 'playwright/test';
import type { ConclavePage } from './conclavePageObject';

export class MyScenarios {
  readonly nameField: Locator;
  readonly status: Locator;
  readonly rows: Locator;

  constructor(private readonly conclave: ConclavePage) {
    const { page } = conclave;
    this.nameField = page.getByRole('textbox', { name: 'Scenario name' });
    this.status = page.getByRole('banner').getByRole('status');
    this.rows = page.getByRole('region', { name: 'My scenarios' }).getByRole('listitem');
  }

  async rename(from: string, to: string): Promise<void> {
    await this.conclave.title.getByRole('button', { name: from }).click();
    await this.nameField.fill(to);
    await this.nameField.press('Enter');
  }

  async choose(name: string, action: string): Promise<void> {
    await this.conclave.button(`More options: ${name}`).click();
    await this.conclave.menuItem(action).click();
  }
}
