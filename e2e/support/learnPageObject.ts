/** The page objects for the lists of Learn and Teach. */
import type { Locator } from 'playwright/test';
import type { ConclavePage } from './conclavePageObject';
import { expect } from './playwrightFixtures';

export class LearnPage {
  readonly main: Locator;
  /** The card with the lesson to continue with. */
  readonly nextCard: Locator;
  readonly next: Locator;
  /** The row of the puzzles among the study tools. */
  readonly puzzles: Locator;

  constructor(readonly conclave: ConclavePage) {
    this.main = conclave.page.getByRole('main');
    this.nextCard = this.main.locator('.learn__next');
    this.next = this.nextCard.getByRole('link');
    this.puzzles = this.main.getByRole('link', { name: 'Puzzles', exact: true });
  }

  async open(): Promise<this> {
    await this.conclave.goToPage('Learn');
    await expect(this.next).toBeVisible();
    return this;
  }

  unit(title: string): Locator {
    return this.main.getByRole('heading', { level: 3, name: title }).getByRole('button');
  }

  /** `name` is the kind and the title, such as "Lesson: The Bully algorithm". */
  activity(name: string | RegExp): Locator {
    return this.main.getByRole('link', { name });
  }

  async openUnit(unit: string): Promise<void> {
    if ((await this.unit(unit).getAttribute('aria-expanded')) === 'false')
      await this.unit(unit).click();
  }

  async openActivity(unit: string, name: string | RegExp): Promise<void> {
    await this.openUnit(unit);
    await this.activity(name).click();
  }
}

export class TeachPage {
  readonly drafts: Locator;

  constructor(readonly conclave: ConclavePage) {
    this.drafts = conclave.page
      .getByRole('region', { name: 'Your material' })
      .getByRole('listitem');
  }

  async open(): Promise<this> {
    await this.conclave.goToPage('Teach');
    await expect(this.drafts.first()).toBeVisible();
    return this;
  }

  /** Presses a button of a card in the plan, or of a draft. */
  async press(action: string, title: string): Promise<void> {
    await this.conclave.button(`${action}: ${title}`).click();
  }
}
