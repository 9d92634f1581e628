/** Tests the controls of the first screen: how many there are, the fault buttons and the menus. */
import type { Page } from 'playwright/test';
import { pageActionList, pageActionTexts } from '../../src/ui/state/actions/pageActions';
import { findMomentInClusterState } from '../support/findMomentInClusterState';
import { ConclavePage } from '../support/conclavePageObject';
import { expect, FULL, tagFullUnless, test } from '../support/playwrightFixtures';
import { createShareLink } from '../support/runMomentShareLinks';

const LAPTOP = { width: 1366, height: 768 };
const PHONE = { width: 390, height: 844 };

/**
 * Returns the names of all visible controls, including disabled ones. Panel tabs, cluster nodes and
 * glossary terms are not counted.
 */
function listControls(page: Page): Promise<readonly string[]> {
  return page
    .locator(
      'button, a[href], input, select, textarea, summary, [role=button], [role=slider], [role=combobox], [role=switch]',
    )
    .locator('visible=true')
    .evaluateAll((all) =>
      all
        .filter((one) => !one.matches('[role=tab], [data-node], .term'))
        .map((one) => one.getAttribute('aria-label') ?? one.textContent),
    );
}

/** Opens a menu and each of its submenus, and returns the labels of all items. */
async function listMenuItems(conclave: ConclavePage, button: string): Promise<readonly string[]> {
  const { page } = conclave;
  const menus = page.getByRole('menu');
  const labels: string[] = [];
  const readLastMenu = async (): Promise<void> => {
    await expect(menus.last().locator('[slot=label]').first()).toBeInViewport({ ratio: 1 });
    labels.push(...(await menus.last().locator('[slot=label]').allTextContents()));
  };
  await conclave.button(button).click();
  await readLastMenu();
  for (const name of await menus.locator('[aria-haspopup]').allTextContents()) {
    await conclave.menuItem(name).press('ArrowRight');
    await expect(page.getByRole('menu', { name })).toBeVisible();
    await readLastMenu();
    await page.keyboard.press('ArrowLeft');
    await expect(menus).toHaveCount(1);
  }
  await page.keyboard.press('Escape');
  await expect(conclave.button(button)).toBeFocused();
  return labels;
}

for (const { device, viewport, limit, menus } of [
  {
    device: 'laptop',
    viewport: LAPTOP,
    limit: 22,
    menus: ['Tools', 'More options', 'Speed: Automatic'],
  },
  { device: 'phone', viewport: PHONE, limit: 14, menus: ['More options'] },
]) {
  test(`the first screen has at most ${limit} controls on a ${device}`, async ({ page }) => {
    await page.setViewportSize(viewport);
    const conclave = new ConclavePage(page);
    await conclave.open();
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Conclave: leader election');
    await page.waitForLoadState('networkidle');
    const controls = await listControls(page);
    expect(controls).toEqual(
      expect.arrayContaining(['Crash leader', 'Partition', 'Heal', 'Learn']),
    );
    expect(controls.length, controls.join(', ')).toBeLessThanOrEqual(limit);
  });

  test(
    `every action of the command palette has a button or menu item on a ${device}`,
    tagFullUnless(device === 'laptop'),
    async ({ page }) => {
      await page.setViewportSize(viewport);
      const conclave = new ConclavePage(page);
      await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
      const labels = [...(await listControls(page))];
      for (const menu of menus) labels.push(...(await listMenuItems(conclave, menu)));
      if (device === 'phone') {
        await expect(await conclave.openSeedField()).toBeVisible();
        labels.push(...(await listControls(page)));
        await page.keyboard.press('Escape');
      }
      const expected = pageActionList
        .filter(({ unlisted }) => unlisted !== true)
        .map(({ id }) => (id === 'toggle' ? 'Play' : (pageActionTexts[`button.${id}`] ?? id)));
      expect(expected.length).toBeGreaterThan(30);
      expect(expected.filter((label) => !labels.includes(label))).toEqual([]);

      // The command palette's remaining entries come from the node, link and message menus, and
      // from the "Actions for all links" menu.
      await conclave.chooseFromMenu('Actions for all links');
      await expect(page.getByRole('menu', { name: 'All links' })).toBeVisible();
    },
  );
}

test('the fault buttons crash, restart, partition and heal, and say why they are disabled', async ({
  page,
}) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
  const first = await conclave.leader();
  await expect(conclave.button('Heal')).toBeDisabled();
  await conclave.button('Heal').click({ force: true });
  await expect(conclave.notices).toContainText('There is no partition to heal.');

  await conclave.button('Crash leader').click();
  await expect(conclave.node(first)).toHaveAccessibleName(`${first}: crashed`);
  await expect(conclave.button('Crash leader')).toHaveAccessibleDescription(/no leader/);
  await page.keyboard.press('n');
  const second = await conclave.leader();
  await conclave.button(`Restart ${first}`).click();
  await expect(conclave.node(first)).toHaveAccessibleName(/follower/);

  await conclave.button('Partition').click();
  await expect(conclave.button('Partition')).toHaveAccessibleDescription(/already partitioned/);
  await conclave.expectNoLeader();
  await page.keyboard.press('n');
  expect(await conclave.leader(), 'the majority elects another leader').not.toBe(second);
  await conclave.button('Heal').click();
  await expect(conclave.button('Partition')).toBeEnabled();
  await expect
    .poll(() => conclave.getUserCommands().map((command) => command['do']))
    .toEqual(['crash', 'restart', 'partition', 'heal']);
});

test(
  'Partition works with two nodes and with a service, but not with one node',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    for (const [algorithm, nodes] of [
      ['raft', 2],
      ['zookeeper', 3],
      ['ring', 5],
    ] as const) {
      await conclave.openWithFullLoad(await createShareLink({ v: 2, algorithm, nodes }));
      await conclave.button('Partition').click();
      await expect(page.getByRole('list', { name: 'Network links' })).toContainText(
        'Partitioned into 2 groups',
      );
    }
    await conclave.openWithFullLoad(await createShareLink({ v: 2, algorithm: 'raft', nodes: 1 }));
    await expect(conclave.button('Partition')).toHaveAccessibleDescription(/at least two nodes/);
  },
);

test('the Breakpoints dialog is not cut off at 1280x800', FULL, async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  const conclave = new ConclavePage(page);
  await conclave.open();
  await conclave.chooseFromMenu('Breakpoints and loop');
  const dialog = page.getByRole('dialog', { name: 'Breakpoints and loop' });
  await expect(dialog).toBeInViewport({ ratio: 1 });
  expect(await dialog.evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0);
});
