/** The page object for the Shortcuts dialog. */
import type { Locator } from 'playwright/test';
import type { ConclavePage } from './conclavePageObject';
import { expect } from './playwrightFixtures';

/** The headings on each tab. */
export const SHORTCUT_TABS = {
  Playback: ['Playback'],
  Cluster: ['Nodes', 'Network'],
  General: ['General'],
  Gestures: ['Mouse and touch'],
  Markers: ['Leader bar markers'],
} as const;

export class ShortcutsDialog {
  readonly keys: Locator;
  readonly descriptions: Locator;
  readonly singleKeys: Locator;

  constructor(readonly conclave: ConclavePage) {
    const { dialog } = conclave;
    this.keys = dialog.locator('kbd');
    this.descriptions = dialog.locator('dd');
    this.singleKeys = dialog.getByRole('checkbox', { name: /^Enable single-key/ });
  }

  async open(): Promise<void> {
    await this.conclave.page.keyboard.press('?');
    await expect(this.keys.first()).toBeVisible();
  }
}
