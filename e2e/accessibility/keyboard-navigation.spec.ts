/** Tests keyboard-only use of nodes, menus, dialogs and panels. */
import { ConclavePage, parseNodeIdFromAriaLabel } from '../support/conclavePageObject';
import { FirstScreen, PANEL_NAMES } from '../support/firstScreenPageObject';
import { moveFocusTo } from '../support/gestures';
import { getFocused, getTabStops, tabTo } from '../support/keyboardFocus';
import { NodeMenus } from '../support/nodeMenuPageObject';
import { openRaftRun } from '../support/openRun';
import { openMoment } from '../support/openRunInPlace';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { findFirstMatchingMoment } from '../support/runMomentShareLinks';

test('nodes, menus, dialogs and panels work with Tab, arrows and Enter', async ({ page }) => {
  const conclave = await openRaftRun(page, 'rest');
  const screen = new FirstScreen(conclave);

  await test.step('arrow keys switch between the tabs of the details panel', async () => {
    await conclave.closePanel();
    await screen.detailsButton.press('Enter');
    const [first, ...others] = PANEL_NAMES;
    await screen.tab(first).focus();
    for (const name of [...others, first]) {
      await page.keyboard.press('ArrowRight');
      await expect(screen.tab(name)).toBeFocused();
      await screen.expectTab(name);
    }
    await page.keyboard.press('Escape');
    await expect(conclave.details).toHaveCount(0);
  });

  await test.step('a dialog traps the focus and restores it on close', async () => {
    await screen.scenarios.press('Enter');
    await expect(conclave.dialog).toBeVisible();
    for (let presses = 0; presses < 12; presses += 1) {
      await page.keyboard.press('Tab');
      await expect(getFocused(conclave.dialog)).toHaveCount(1);
    }
    await page.keyboard.press('Escape');
    await expect(conclave.dialog).toHaveCount(0);
    await expect(screen.scenarios).toBeFocused();
  });

  await test.step('crashes the leader and reaches a new one', async () => {
    const old = await conclave.leader();
    await tabTo(conclave.nodes);
    await moveFocusTo(conclave.node(old), 'ArrowRight', 5);
    await page.keyboard.press('Enter');
    await expect(new NodeMenus(conclave).toolbarButton(old, 'Crash')).toBeFocused();
    await page.keyboard.press('Enter');
    await conclave.expectCrashed(old);
    await expect(conclave.node(old), 'the focus returns to the node').toBeFocused();
    await tabTo(conclave.speed);
    await page.keyboard.press('Enter');
    await expect(conclave.menuItem('Playback')).toBeFocused();
    await page.keyboard.press('ArrowRight');
    await expect(conclave.menuItem('Skip to the next leader')).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(conclave.speed).toBeFocused();
    expect(await conclave.leader()).not.toBe(old);
  });
});

test('arrow keys reach all of 1 to 25 nodes, which share one tab stop', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  for (const nodes of [1, 5, 9, 25]) {
    const scenario = { v: 2, algorithm: 'raft', nodes, seed: '3' } as const;
    await openMoment(
      conclave,
      await findFirstMatchingMoment(scenario, ({ world }) => world.leaderships.length > 0),
    );
    await expect(conclave.nodes).toHaveCount(nodes);
    await conclave.logo.click();
    await tabTo(conclave.nodes);
    const reached = new Set<string>();
    for (let presses = 0; presses < nodes; presses += 1) {
      reached.add(parseNodeIdFromAriaLabel(await getFocused(page).getAttribute('aria-label')));
      await page.keyboard.press('ArrowRight');
    }
    expect(reached.size).toBe(nodes);
    await expect(getTabStops(conclave.stage)).toHaveCount(1);
    await page.keyboard.press('Tab');
    await expect(getFocused(conclave.stage), 'one Tab leaves the cluster view').toHaveCount(0);
  }
});
