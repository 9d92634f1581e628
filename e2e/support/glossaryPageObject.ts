/** The page object for glossary terms, their definitions and the Glossary dialog. */
import type { Locator, Page } from 'playwright/test';

export class Glossary {
  readonly dialog: Locator;
  readonly entries: Locator;
  readonly search: Locator;
  /** The definition that is open. */
  readonly card: Locator;
  readonly closeCard: Locator;
  readonly allTerms: Locator;

  constructor(private readonly page: Page) {
    this.dialog = page.getByRole('dialog', { name: 'Glossary' });
    this.entries = this.dialog.getByRole('term');
    this.search = this.dialog.getByRole('searchbox', { name: 'Search terms' });
    this.card = page.locator('.term-card');
    this.closeCard = this.card.getByRole('button', { name: 'Close' });
    this.allTerms = page.getByRole('button', { name: 'All terms' });
  }

  /** A linked term inside a caption or a panel, or all of them. */
  term(within: Locator, name?: string): Locator {
    if (name === undefined) return within.locator('.term');
    return within.getByRole('button', { name, exact: true });
  }

  definition(name: string): Locator {
    return this.page.getByRole('dialog', { name, exact: true });
  }
}
