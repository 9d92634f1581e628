/** The page objects for the playback controls and their dialogs. */
import type { JSHandle, Locator } from 'playwright/test';
import type { ConclavePage } from './conclavePageObject';
import { expect } from './playwrightFixtures';
import { chooseOption, listOptions } from './select';

export class PlaybackControls {
  readonly previousStep: Locator;
  readonly nextStep: Locator;
  /** The current speed and, during playback, the reason for it. */
  readonly pace: Locator;
  /** Shown while a seek is simulating ahead. */
  readonly progress: Locator;

  constructor(private readonly conclave: ConclavePage) {
    this.previousStep = conclave.button('Previous step');
    this.nextStep = conclave.button('Next step');
    this.pace = conclave.page.getByRole('group', { name: 'Speed' });
    this.progress = conclave.page.getByText(/^Simulating: \d+%$/);
  }

  async chooseSpeed(name: 'Real time' | 'Slower'): Promise<void> {
    await this.conclave.speed.click();
    await this.conclave.menuItem(name).click();
  }

  /** Collects every text that the clock shows from now on. */
  recordClock(): Promise<JSHandle<string[]>> {
    return this.conclave.clock.evaluateHandle((clock) => {
      const texts: string[] = [];
      new MutationObserver(() => texts.push(clock.textContent)).observe(clock, {
        subtree: true,
        childList: true,
        characterData: true,
      });
      return texts;
    });
  }

  async expectSpeed(name: string): Promise<void> {
    await expect(this.conclave.speed).toHaveAccessibleName(`Speed: ${name}`);
  }
}

export class GoToDialog {
  readonly dialog: Locator;
  readonly event: Locator;
  readonly time: Locator;
  readonly goToTime: Locator;
  readonly error: Locator;

  constructor(private readonly conclave: ConclavePage) {
    this.dialog = conclave.page.getByRole('dialog', { name: 'Go to' });
    this.event = this.dialog.getByRole('textbox', { name: 'Event' });
    this.time = this.dialog.getByRole('textbox', { name: 'Time' });
    this.goToTime = this.dialog.getByRole('button', { name: 'Go to this time' });
    this.error = this.dialog.getByRole('alert');
  }

  async open(): Promise<void> {
    await this.conclave.chooseFromMenu('Go to an event or time');
  }

  /** Goes to an event with the keyboard. */
  async goToEvent(event: number): Promise<void> {
    await this.conclave.page.keyboard.press('g');
    await this.event.fill(String(event));
    await this.conclave.page.keyboard.press('Enter');
    await expect(this.dialog).toHaveCount(0);
  }
}

export class BreakpointsDialog {
  readonly dialog: Locator;
  readonly removeButtons: Locator;
  readonly loopStatus: Locator;
  readonly setLoopStart: Locator;
  readonly setLoopEnd: Locator;
  readonly clearLoop: Locator;

  constructor(private readonly conclave: ConclavePage) {
    this.dialog = conclave.page.getByRole('dialog', { name: 'Breakpoints and loop' });
    this.removeButtons = this.dialog.getByRole('button', { name: /^Remove breakpoint:/ });
    this.loopStatus = this.dialog.getByRole('status');
    this.setLoopStart = this.dialog.getByRole('button', { name: 'Set start' });
    this.setLoopEnd = this.dialog.getByRole('button', { name: 'Set end' });
    this.clearLoop = this.dialog.getByRole('button', { name: 'Clear loop' });
  }

  async open(): Promise<void> {
    await this.conclave.page.keyboard.press('b');
    await expect(this.dialog).toBeVisible();
  }

  /** The checkbox that turns a breakpoint on. */
  breakpoint(name: string): Locator {
    return this.dialog.getByRole('checkbox', { name });
  }

  /** The labels of the conditions that a new breakpoint can have. */
  listConditions(): Promise<string[]> {
    return listOptions(this.dialog.getByRole('combobox', { name: 'Condition' }), 'label');
  }

  async add(node: string, condition: string): Promise<void> {
    await chooseOption(this.dialog.getByRole('combobox', { name: 'Node' }), node);
    await chooseOption(this.dialog.getByRole('combobox', { name: 'Condition' }), condition);
    await this.dialog.getByRole('button', { name: 'Add' }).click();
  }

  async getLoop(): Promise<{ readonly fromMs: number; readonly toMs: number }> {
    const times = (await this.loopStatus.textContent())?.match(/[\d,.]+(?= ms)/g) ?? [];
    const [fromMs = NaN, toMs = NaN] = times.map((time) => Number(time.replaceAll(',', '')));
    return { fromMs, toMs };
  }
}
