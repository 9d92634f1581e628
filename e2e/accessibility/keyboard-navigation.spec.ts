/** Tests keyboard-only use of nodes, menus, dialogs and panels. */
import type { Page } from 'playwright/test';
import { FULL, expect, tagFullUnless, test } from '../support/playwrightFixtures';
import { ConclavePage, parseNodeIdFromAriaLabel } from '../support/conclavePageObject';
import { createShareLink } from '../support/runMomentShareLinks';
import { findMomentInClusterState } from '../support/findMomentInClusterState';

const FOCUSED = ':focus';

/** Presses Tab until the focused element's label matches `name`. */
async function tabTo(page: Page, name: RegExp): Promise<void> {
  for (let presses = 0; presses < 60; presses += 1) {
    await page.keyboard.press('Tab');
    const focused = page.locator(FOCUSED);
    if ((await focused.count()) === 0) continue;
    const label = await focused.evaluate(
      (element) => element.getAttribute('aria-label') ?? element.textContent ?? '',
    );
    if (name.test(label)) return;
  }
  throw new Error(`Tab never comes to ${name}`);
}

test(
  'crashes the leader and reaches a new one with Tab, arrows and Enter',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open();
    const old = await conclave.leader();
    await tabTo(page, /^n\d: /);
    for (let presses = 0; presses < 5; presses += 1) {
      const at = parseNodeIdFromAriaLabel(await page.locator(FOCUSED).getAttribute('aria-label'));
      if (at === old) break;
      await page.keyboard.press('ArrowRight');
    }
    await expect(conclave.node(old)).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(conclave.toolbar(old).getByRole('button', { name: 'Crash' })).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(conclave.node(old)).toHaveAccessibleName(`${old}: crashed`);
    await expect(conclave.node(old), 'the focus returns to the node').toBeFocused();
    await tabTo(page, /^More options$/);
    await page.keyboard.press('Enter');
    await expect(conclave.menuItem('Undo')).toBeFocused();
    await page.keyboard.type('play');
    await page.keyboard.press('ArrowRight');
    await expect(conclave.menuItem('Skip to the next leader')).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(conclave.button('More options')).toBeFocused();
    expect(await conclave.leader()).not.toBe(old);
  },
);

for (const nodes of [1, 5, 9, 25]) {
  test(
    `arrow keys reach all ${nodes} nodes, which share one tab stop`,
    tagFullUnless(nodes === 5),
    async ({ page }) => {
      const conclave = new ConclavePage(page);
      await conclave.open(await createShareLink({ v: 2, algorithm: 'raft', nodes, seed: '3' }));
      await expect(conclave.nodes).toHaveCount(nodes);
      await conclave.pause();
      await tabTo(page, /^n\d+: /);
      const reached = new Set<string>();
      for (let presses = 0; presses < nodes; presses += 1) {
        reached.add(
          parseNodeIdFromAriaLabel(await page.locator(FOCUSED).getAttribute('aria-label')),
        );
        await page.keyboard.press('ArrowRight');
      }
      expect(reached.size).toBe(nodes);
      await expect(conclave.stage.locator('[tabindex="0"]')).toHaveCount(1);
      await page.keyboard.press('Tab');
      await expect(conclave.stage.locator(FOCUSED), 'one Tab leaves the stage').toHaveCount(0);
    },
  );
}

test('digits select a node, letters act on it and Esc deselects it', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
  await page.keyboard.press('2');
  await expect(conclave.node('n2')).toHaveAttribute('aria-pressed', 'true');
  await page.keyboard.press('p');
  await expect(conclave.node('n2')).toHaveAccessibleName(/, paused$/);
  await page.keyboard.press('p');
  await expect(conclave.node('n2')).not.toHaveAccessibleName(/, paused$/);
  await page.keyboard.press('c');
  await expect(conclave.node('n2')).toHaveAccessibleName('n2: crashed');
  await page.keyboard.press('c');
  await expect(conclave.node('n2')).not.toHaveAccessibleName('n2: crashed');
  await page.keyboard.press('Escape');
  await expect(conclave.node('n2')).toHaveAttribute('aria-pressed', 'false');
});

test(
  'shortcuts are ignored in fields, and single-key shortcuts can be disabled',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
    const seed = await conclave.openSeedField();
    await seed.press('c');
    await seed.fill('3');
    await page.keyboard.press('Escape');
    await expect(conclave.leaders).toHaveCount(1);
    await page.getByRole('heading', { level: 1 }).click();
    await page.keyboard.press('?');
    await expect(
      conclave.dialog.getByRole('heading', { name: 'Shortcuts', exact: true }),
    ).toBeVisible();
    await conclave.dialog.getByRole('checkbox', { name: /^Enable single-key/ }).uncheck();
    await page.keyboard.press('Escape');
    await expect(conclave.dialog).toHaveCount(0);
    await page.keyboard.press('c');
    await page.keyboard.press('Shift+ArrowRight');
    await expect(conclave.leaders, 'a letter does nothing, an arrow does').toHaveCount(1);
  },
);

test('a dialog traps focus and restores it on close', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  await conclave.button('Scenarios').focus();
  await page.keyboard.press('Enter');
  await expect(conclave.dialog).toBeVisible();
  for (let presses = 0; presses < 12; presses += 1) {
    await page.keyboard.press('Tab');
    await expect(conclave.dialog.locator(FOCUSED)).toHaveCount(1);
  }
  await page.keyboard.press('Escape');
  await expect(conclave.dialog).toHaveCount(0);
  await expect(conclave.button('Scenarios')).toBeFocused();
});

test('arrow keys switch between the tabs of the details panel', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('election', 'raft', 5)).fragment);
  await conclave.closePanel();
  await conclave.button('Details').focus();
  await page.keyboard.press('Enter');
  await page.getByRole('tab', { name: 'Overview' }).focus();
  for (const name of ['Why', 'Node', 'Events', 'Checks', 'Overview']) {
    await page.keyboard.press('ArrowRight');
    await expect(page.getByRole('tab', { name, selected: true })).toBeFocused();
    await expect(page.getByRole('tabpanel', { name })).not.toBeEmpty();
  }
  await page.keyboard.press('Escape');
  await expect(conclave.details).toHaveCount(0);
});
