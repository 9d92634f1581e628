/** The page object for the toolbars and menus of nodes and network links. */
import type { Locator } from 'playwright/test';
import type { ConclavePage } from './conclavePageObject';
import { getNodeMenu } from './menuHelpers';
import { expect } from './playwrightFixtures';

export class NodeMenus {
  readonly back: Locator;
  readonly tooltip: Locator;

  constructor(readonly conclave: ConclavePage) {
    this.back = conclave.button('Back');
    this.tooltip = conclave.page.locator('.tooltip');
  }

  toolbarButton(id: string, name: string): Locator {
    return this.conclave.toolbar(id).getByRole('button', { name, exact: true });
  }

  /** Returns the arrow key that moves to the toolbar's next button. */
  async getNextButtonKey(id: string): Promise<string> {
    const orientation = await this.conclave.toolbar(id).getAttribute('aria-orientation');
    return orientation === 'vertical' ? 'ArrowDown' : 'ArrowRight';
  }

  /** Finds the frame of the menu with this title, such as `n2`, `n2: Clock` or `Link n1 – n2`. */
  menu(title: string): Locator {
    return getNodeMenu(this.conclave.page, title).locator('xpath=..');
  }

  holdNote(id: string): Locator {
    return this.conclave.page.getByText(`On hold at ${id}`);
  }

  async openByRightClick(id: string): Promise<void> {
    await this.conclave.node(id).click({ button: 'right' });
    await expect(this.menu(id)).toBeVisible();
  }

  /** Opens the node's menu, and returns the names of its items. */
  async listItems(id: string): Promise<readonly string[]> {
    await this.openByRightClick(id);
    const items = this.menu(id).getByRole('menuitem');
    await expect(items.first()).toBeVisible();
    const names = await items.evaluateAll((all) =>
      all.map((item) => item.ariaLabel ?? item.querySelector('span')?.textContent ?? ''),
    );
    await this.conclave.page.keyboard.press('Escape');
    return names;
  }
}
