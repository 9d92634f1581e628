/** The page objects for What if?, the search for a counterexample, and its explanation. */
import type { Locator } from 'playwright/test';
import type { ConclavePage } from './conclavePageObject';
import { findFirstMatchingMoment } from './runMomentShareLinks';

export class WhatIfPage {
  /** The banner above a run with a bug. */
  readonly banner: Locator;
  readonly switchOff: Locator;
  readonly compareWithCorrect: Locator;
  /** The lines of pseudocode that the bug adds and removes. */
  readonly addedLines: Locator;
  readonly removedLines: Locator;
  readonly firstCheck: Locator;
  readonly algorithms: Locator;

  constructor(readonly conclave: ConclavePage) {
    const { page } = conclave;
    this.banner = page.getByRole('note').filter({ hasText: 'Bug switched on' });
    this.switchOff = conclave.button('Switch off');
    this.compareWithCorrect = conclave.button('Compare with the correct algorithm').last();
    this.addedLines = page.getByRole('insertion');
    this.removedLines = page.getByRole('deletion');
    this.firstCheck = conclave.details.locator('.check').first();
    this.algorithms = conclave.dialog.getByRole('group', { name: 'Algorithm' }).getByRole('button');
  }

  slider(name: string): Locator {
    return this.conclave.dialog.getByRole('slider', { name });
  }

  /** Opens the panel on five Bully nodes that have replaced their crashed leader. */
  async openAfterFailover(): Promise<void> {
    const { fragment } = await findFirstMatchingMoment(
      {
        v: 2,
        algorithm: 'bully',
        nodes: 5,
        initial: { leader: 'n5' },
        commands: [{ atMs: 500, do: 'crash', node: 'n5' }],
      },
      ({ us }) => us > 1_500_000,
    );
    await this.conclave.open(fragment);
    await this.conclave.chooseFromMenu('What if?');
  }

  async openSwitch(question: string): Promise<void> {
    await this.conclave.chooseFromMenu('What if?');
    await this.conclave.dialog.locator('summary', { hasText: question }).click();
  }

  async switchOn(question: string): Promise<void> {
    await this.openSwitch(question);
    await this.conclave.button(`Switch on ${question}`).click();
    await this.conclave.button(`Switch off ${question}`).waitFor();
    await this.conclave.closeDialog();
  }

  async findCounterexample(question: string): Promise<void> {
    await this.openSwitch(question);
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

/** The explanation of a violation, on its own page or in the "How did this happen?" panel. */
export class ExplanationPanel {
  /** The page of a counterexample. It is absent while the run is explored. */
  readonly story: Locator;
  /** The summary and the steps. */
  readonly text: Locator;
  readonly steps: Locator;
  readonly currentStep: Locator;
  readonly markers: Locator;
  readonly arrows: Locator;
  readonly play: Locator;
  readonly back: Locator;
  readonly next: Locator;
  readonly explore: Locator;
  readonly backToSteps: Locator;
  readonly backToChecks: Locator;
  readonly openFromChecks: Locator;
  readonly withBug: Locator;
  readonly withCorrectRule: Locator;
  readonly sideBySide: Locator;
  readonly cluster: Locator;

  constructor(readonly conclave: ConclavePage) {
    const { page } = conclave;
    this.story = page.locator('.story');
    this.text = page.locator('.story__steps, .violation');
    this.steps = page.getByRole('list', { name: 'Steps', exact: true });
    this.currentStep = this.steps.locator('li:has([aria-current="step"])');
    this.markers = page.locator('.story-steps .seq__mark');
    this.arrows = page.locator('.story-steps .seq__arrow');
    this.play = conclave.button('Play');
    this.back = conclave.button('Previous step');
    this.next = conclave.button('Next step');
    this.explore = conclave.button('Explore run');
    this.backToSteps = conclave.button('Back to the steps');
    this.backToChecks = conclave.button('Back to Checks');
    this.openFromChecks = conclave.button('How did this happen?').first();
    this.withBug = conclave.button('With the bug');
    this.withCorrectRule = conclave.button('With the correct rule');
    this.sideBySide = conclave.button('Side by side');
    this.cluster = page.locator('.stage-frame');
  }

  heading(name: RegExp): Locator {
    return this.text.getByRole('heading', { name });
  }

  step(name: RegExp): Locator {
    return this.steps.getByRole('button', { name });
  }

  async showChangedRule(id: string): Promise<void> {
    await this.currentStep.getByText(`Pseudocode of rule ${id}`).click();
  }

  /** Reads the playhead's event in the usual layout, and returns to the story. */
  async readEvent(): Promise<number> {
    await this.explore.click();
    await this.conclave.expectPlaying(false);
    const event = await this.conclave.event();
    await this.backToSteps.click();
    return event;
  }
}
