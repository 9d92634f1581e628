/** The page objects for What if? switches, the search for a counterexample, and its explanation. */
import type { Locator } from 'playwright/test';
import type { ConclavePage } from './conclavePageObject';

export class WhatIfPage {
  /** The banner above a run with a bug. */
  readonly banner: Locator;
  readonly switchOff: Locator;
  readonly compareWithCorrect: Locator;
  /** The lines of pseudocode that the bug adds and removes. */
  readonly addedLines: Locator;
  readonly removedLines: Locator;
  readonly firstCheck: Locator;

  constructor(readonly conclave: ConclavePage) {
    const { page } = conclave;
    this.banner = page.getByRole('note').filter({ hasText: 'Bug switched on' });
    this.switchOff = conclave.button('Switch off');
    this.compareWithCorrect = conclave.button('Compare with the correct algorithm').last();
    this.addedLines = page.getByRole('insertion');
    this.removedLines = page.getByRole('deletion');
    this.firstCheck = conclave.details.locator('.check').first();
  }

  async switchOn(question: string): Promise<void> {
    await this.conclave.chooseFromMenu('What if?');
    await this.conclave.button(`Switch on ${question}`).click();
  }

  async findCounterexample(question: string): Promise<void> {
    await this.conclave.chooseFromMenu('What if?');
    await this.conclave.button(`Find a counterexample ${question}`).click();
  }
}

/** The "Try to break it" dialog. */
export class SearchDialog {
  readonly status: Locator;
  readonly find: Locator;
  readonly searchLonger: Locator;
  readonly cancel: Locator;

  constructor(readonly conclave: ConclavePage) {
    this.status = conclave.dialog.getByRole('status').first();
    this.find = conclave.button('Find a counterexample');
    this.searchLonger = conclave.button('Search longer');
    this.cancel = conclave.button('Cancel');
  }

  async openFromMenu(): Promise<void> {
    await this.conclave.chooseFromMenu('Try to break it');
  }

  async openFromChecks(): Promise<void> {
    await this.conclave.openPanel('Checks');
    await this.conclave.button('Try to break it').click();
  }

  /** Searches for a violation of one property, with only these faults. */
  async start(property: RegExp, faults: readonly string[]): Promise<void> {
    const { dialog } = this.conclave;
    await dialog.getByRole('radio', { name: property }).check();
    for (const box of await dialog.getByRole('checkbox').all()) await box.uncheck();
    for (const name of faults) await dialog.getByRole('checkbox', { name }).check();
    await this.find.click();
  }
}

/** The "How did this happen?" panel. */
export class ExplanationPanel {
  readonly steps: Locator;
  readonly replay: Locator;
  readonly backToChecks: Locator;
  readonly openFromChecks: Locator;
  /** The timeline's drawing. Its `data-steps` is the number of steps that it marks. */
  readonly timelineDrawing: Locator;

  constructor(readonly conclave: ConclavePage) {
    this.steps = conclave.details.locator('.violation__steps');
    this.replay = conclave.button('Replay from the start');
    this.backToChecks = conclave.button('Checks');
    this.openFromChecks = conclave.button('How did this happen?').first();
    this.timelineDrawing = conclave.page.locator('canvas[data-steps]');
  }

  heading(name: RegExp): Locator {
    return this.conclave.details.getByRole('heading', { name });
  }

  step(name: RegExp): Locator {
    return this.steps.getByRole('button', { name });
  }

  async showChangedRule(id: string): Promise<void> {
    await this.conclave.details.getByText(`Pseudocode of the changed rule (${id})`).click();
  }
}
