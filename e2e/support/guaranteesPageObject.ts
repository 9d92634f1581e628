/** The page object for a comparison's Guarantees dialog. */
import type { Locator } from 'playwright/test';
import type { ConclavePage } from './conclavePageObject';

export class GuaranteesDialog {
  constructor(private readonly conclave: ConclavePage) {}

  async open(): Promise<void> {
    await this.conclave.button('Compare').click();
    await this.conclave.menuItem('Guarantees').click();
  }

  /** Finds the table's answers for one fault. */
  answers(fault: RegExp): Locator {
    return this.row(fault).getByRole('cell');
  }

  async showDetails(fault: RegExp): Promise<void> {
    await this.row(fault).getByRole('button').click();
  }

  private row(fault: RegExp): Locator {
    return this.conclave.dialog.getByRole('row', { name: fault });
  }
}
