/** The page objects for the Settings dialog and the controls for the node count and the seed. */
import type { Locator } from 'playwright/test';
import type { ConclavePage } from './conclavePageObject';
import { expect } from './playwrightFixtures';
import { listOptions } from './select';

export const SETTINGS_TABS = ['Algorithm', 'Cluster', 'Environment'] as const;

export class SettingsDialog {
  readonly dialog: Locator;
  /** Applies the changes at the playhead. Shown only if all of them allow that. */
  readonly apply: Locator;
  readonly restart: Locator;
  readonly resetAll: Locator;
  readonly status: Locator;
  readonly advanced: Locator;
  readonly variant: Locator;
  readonly graph: Locator;
  readonly enterEdgeList: Locator;
  readonly crashedInbox: Locator;
  readonly initialTimers: Locator;
  readonly minDiskWrite: Locator;
  readonly maxDiskWrite: Locator;
  readonly workloadSection: Locator;
  readonly workload: Locator;

  constructor(private readonly conclave: ConclavePage) {
    const { dialog } = conclave;
    this.dialog = dialog;
    this.apply = dialog.getByRole('button', { name: 'Apply', exact: true });
    this.restart = dialog.getByRole('button', { name: 'Apply and restart' });
    this.resetAll = dialog.getByRole('button', { name: 'Reset all to defaults' });
    this.status = dialog.getByRole('status').last();
    this.advanced = dialog.getByText(/^Advanced/);
    this.variant = this.choice('Variant');
    this.graph = this.choice('Graph');
    this.enterEdgeList = conclave.button('Enter an edge list in New exercise…');
    this.crashedInbox = this.choice('A message sent to a crashed node');
    this.initialTimers = this.choice('Initial timers');
    this.minDiskWrite = this.field('Minimum disk write time in ms');
    this.maxDiskWrite = this.field('Maximum disk write time in ms');
    this.workloadSection = dialog.getByRole('region', { name: 'What the leader does' });
    this.workload = this.workloadSection.getByRole('combobox', { name: 'Workload' });
  }

  /** Opens the dialog with its button, or from the More menu on a phone. */
  async open(tab?: (typeof SETTINGS_TABS)[number]): Promise<this> {
    const button = this.conclave.button('Settings');
    if (await button.isVisible()) await button.click();
    else await this.conclave.chooseFromMenu('Settings');
    await expect(this.resetAll).toBeVisible();
    if (tab) await this.openTab(tab);
    return this;
  }

  async openTab(name: (typeof SETTINGS_TABS)[number]): Promise<void> {
    await this.conclave.openDialogTab(name);
  }

  async applyAndRestart(): Promise<void> {
    await this.restart.click();
    await expect(this.dialog).toHaveCount(0);
  }

  /** A parameter's text field, by the label that the algorithm or workload gives it. */
  field(parameter: string): Locator {
    return this.dialog.getByRole('textbox', { name: parameter });
  }

  rangeField(parameter: string, end: 'minimum' | 'maximum'): Locator {
    return this.field(`${parameter}, ${end}`);
  }

  choice(parameter: string): Locator {
    return this.dialog.getByRole('combobox', { name: parameter });
  }

  flag(parameter: string): Locator {
    return this.dialog.getByRole('checkbox', { name: parameter });
  }

  clockDrift(id: string): Locator {
    return this.field(`Clock drift of ${id} in percent`);
  }

  /** A parameter's key in scenario files, which is shown with its help. */
  key(name: string): Locator {
    return this.dialog.getByText(name, { exact: true });
  }

  async showHelp(parameter: string): Promise<void> {
    await this.conclave.button(`About ${parameter}`).click();
  }

  async reset(parameter: string, defaultValue: string): Promise<void> {
    const name = `Reset ${parameter} to its default (${defaultValue})`;
    await this.dialog.getByRole('button', { name }).click();
  }

  async listVariants(): Promise<string[]> {
    return (await this.variant.isVisible()) ? listOptions(this.variant, 'value') : [];
  }

  /** Lists the texts and controls that are cut off at the side, and controls under 24 px high. */
  findClippedOrSmallElements(): Promise<string[]> {
    return this.dialog.evaluate((dialog) =>
      [...dialog.querySelectorAll('input, button, p')].flatMap((element) => {
        if (element.closest('[role=tabpanel] > [hidden], form > [hidden]')) return [];
        const { left, right, height } = element.getBoundingClientRect();
        const isSmall = element.tagName !== 'P' && height < 24;
        return left < 0 || right > innerWidth || isSmall
          ? [`${element.tagName} ${element.getAttribute('aria-label') ?? element.textContent}`]
          : [];
      }),
    );
  }
}

export class RunSetup {
  readonly nodeCount: Locator;
  readonly nodeCountOptions: Locator;
  /** The button in the settings. */
  readonly newSeed: Locator;

  constructor(private readonly conclave: ConclavePage) {
    this.nodeCount = conclave.page.getByRole('button', { name: /^Nodes ?:/ });
    this.nodeCountOptions = conclave.page.getByRole('menuitemradio', { name: /^\d/ });
    this.newSeed = conclave.button('New seed');
  }

  async chooseNodeCount(count: number): Promise<void> {
    await this.nodeCount.click();
    await this.nodeCountOptions.nth(count - 1).click();
  }

  async restartWithNewSeed(): Promise<void> {
    await this.conclave.openSeedField();
    await this.newSeed.click();
    await this.conclave.closeDialog();
  }
}
