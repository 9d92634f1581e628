/** The page object for the frame around the cluster view: header, buttons, menus and panel. */
import type { Locator } from 'playwright/test';
import type { ConclavePage } from './conclavePageObject';
import { expect } from './playwrightFixtures';

export const PANEL_NAMES = ['Overview', 'Steps', 'Node', 'Checks'] as const;
export type PanelName = (typeof PANEL_NAMES)[number];

const CONTROLS =
  'button, a[href], input, textarea, summary, [role=button], [role=slider], [role=combobox], [role=switch]';

export const getNoticeButton = ({ notices }: ConclavePage, name: string): Locator =>
  notices.getByRole('button', { name, exact: true });

export const getDialogHeading = ({ dialog }: ConclavePage, name: string): Locator =>
  dialog.getByRole('heading', { name, exact: true });

/** Waits until a dialog is open and shows no placeholder. */
export async function expectDialogLoaded({ dialog }: ConclavePage): Promise<void> {
  await expect(dialog).toBeVisible();
  await expect(dialog.getByText(/^(Loading|Creating)/)).toHaveCount(0);
}

export class FirstScreen {
  readonly header: Locator;
  readonly buttonsOutsideNotices: Locator;
  readonly scenarios: Locator;
  readonly crashLeader: Locator;
  readonly partition: Locator;
  readonly heal: Locator;
  readonly play: Locator;
  readonly captionRow: Locator;
  readonly playbackRow: Locator;
  readonly legendEntries: Locator;
  readonly menus: Locator;
  readonly detailsButton: Locator;
  /** The content of the details panel's current tab. */
  readonly tabContent: Locator;
  readonly expandPanel: Locator;
  readonly shrinkPanel: Locator;
  readonly closePanel: Locator;

  constructor(readonly conclave: ConclavePage) {
    const { page } = conclave;
    this.header = page.getByRole('banner');
    this.buttonsOutsideNotices = page.locator('button:visible:not([role=log] *)');
    this.scenarios = conclave.button('Scenarios');
    this.crashLeader = conclave.button('Crash leader');
    this.partition = conclave.button('Partition');
    this.heal = conclave.button('Heal');
    this.play = conclave.button('Play');
    this.captionRow = page.locator('[data-caption]').locator('xpath=..');
    this.playbackRow = page
      .getByRole('group', { name: 'Playback', exact: true })
      .locator('xpath=..');
    this.legendEntries = page
      .getByRole('list', { name: 'Legend', exact: true })
      .getByRole('listitem');
    this.menus = page.getByRole('menu');
    this.detailsButton = conclave.button('Details');
    this.tabContent = page.getByRole('tabpanel');
    this.expandPanel = conclave.button('Expand panel');
    this.shrinkPanel = conclave.button('Shrink panel');
    this.closePanel = conclave.button('Close details');
  }

  restart(id: string): Locator {
    return this.conclave.button(`Restart ${id}`);
  }

  tab(name: PanelName): Locator {
    return this.conclave.page.getByRole('tab', { name });
  }

  /** Waits until this tab is selected and its content has loaded. */
  async expectTab(name: PanelName): Promise<void> {
    await expect(this.tab(name)).toHaveAttribute('aria-selected', 'true');
    await expect(this.conclave.page.getByRole('tabpanel', { name })).not.toBeEmpty();
  }

  async openTab(name: PanelName): Promise<void> {
    await this.conclave.openPanel(name);
    await this.expectTab(name);
  }

  /** Finds the card of the notification with this text. */
  notice(text: string): Locator {
    return this.conclave.notices.getByText(text).locator('xpath=..');
  }

  async openAllLinksMenu(): Promise<void> {
    await this.conclave.chooseFromMenu('Actions for all links');
    await expect(this.conclave.page.getByRole('menu', { name: 'All links' })).toBeVisible();
  }

  async skipToNextLeader(): Promise<void> {
    await this.conclave.chooseFromMenu('Skip to the next leader');
  }

  /**
   * Returns the names of all visible controls, including disabled ones. Panel tabs, cluster nodes and
   * glossary terms are not counted.
   */
  listControls(): Promise<readonly string[]> {
    return this.conclave.page
      .locator(CONTROLS)
      .locator('visible=true')
      .evaluateAll((all) =>
        all
          .filter((one) => !one.matches('[role=tab], [data-node], .term'))
          .map(
            (one) =>
              one.getAttribute('aria-label') ?? (one.querySelector('span') ?? one).textContent,
          ),
      );
  }

  /** Opens each menu of this screen size and its submenus, and returns the labels of all items. */
  async listMenuItems(): Promise<readonly string[]> {
    const { conclave, menus } = this;
    const { page } = conclave;
    const labels: string[] = [];
    const readLastMenu = async (): Promise<void> => {
      await expect(menus.last().locator('[role^=menuitem]').first()).toBeInViewport({ ratio: 1 });
      labels.push(...(await menus.last().locator('[slot=label]').allTextContents()));
    };
    const readWithSubmenus = async (): Promise<void> => {
      await readLastMenu();
      const depth = await menus.count();
      for (const name of await menus.last().locator('[aria-haspopup]').allTextContents()) {
        await conclave.menuItem(name).press('ArrowRight');
        await expect(page.getByRole('menu', { name })).toBeVisible();
        await readWithSubmenus();
        await page.keyboard.press('ArrowLeft');
        await expect(menus).toHaveCount(depth);
      }
    };
    for (const button of await page.locator('button[aria-haspopup=menu]:visible').all()) {
      await button.click();
      // A submenu's item that appears under the mouse would open by itself.
      await page.mouse.move(0, 0);
      await readWithSubmenus();
      await page.keyboard.press('Escape');
      await expect(button).toBeFocused();
    }
    return labels;
  }
}
