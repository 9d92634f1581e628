/**
 * Tests moving nodes by drag and keyboard, undoing moves and keeping positions in the share link.
 */
import type { Page } from 'playwright/test';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { ConclavePage } from '../support/conclavePageObject';
import { findMomentInClusterState } from '../support/findMomentInClusterState';

interface Point {
  readonly x: number;
  readonly y: number;
}

async function expectAt(conclave: ConclavePage, id: string, { x, y }: Point): Promise<void> {
  await expect
    .poll(async () => {
      const at = await conclave.getNodeCenter(id);
      return Math.hypot(at.x - x, at.y - y);
    })
    .toBeLessThan(2);
}

async function drag(page: Page, from: Point, dx: number, dy: number): Promise<void> {
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(from.x + dx, from.y + dy, { steps: 6 });
}

async function openSteadyRun(page: Page): Promise<ConclavePage> {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
  return conclave;
}

test('a dragged node keeps its position, and the move can be undone and redone', async ({
  page,
}) => {
  const conclave = await openSteadyRun(page);
  const home = await conclave.getNodeCenter('n1');
  const there = { x: home.x - 60, y: home.y + 90 };
  await drag(page, home, -60, 90);
  await page.mouse.up();
  await expectAt(conclave, 'n1', there);
  await expect(conclave.toolbar('n1')).toHaveCount(0);
  await conclave.button('Undo').click();
  await expectAt(conclave, 'n1', home);
  await conclave.button('Redo').click();
  await expectAt(conclave, 'n1', there);
});

test(
  'undo reverts actions and moves in reverse order, and restores the playhead',
  FULL,
  async ({ page }) => {
    const conclave = await openSteadyRun(page);
    const home = await conclave.getNodeCenter('n2');
    const at = await conclave.ms();
    await drag(page, home, 30, 60);
    await page.mouse.up();
    for (let steps = 0; steps < 3; steps += 1) await page.keyboard.press('.');
    await page.keyboard.press('4');
    await page.keyboard.press('c');
    await expect(conclave.node('n4')).toHaveAccessibleName('n4: crashed');
    await page.keyboard.press('u');
    await expect(conclave.node('n4')).not.toHaveAccessibleName('n4: crashed');
    await expectAt(conclave, 'n2', { x: home.x + 30, y: home.y + 60 });
    await page.keyboard.press('u');
    await expectAt(conclave, 'n2', home);
    expect(await conclave.ms()).toBe(at);
    await page.keyboard.press('Shift+U');
    await page.keyboard.press('Shift+U');
    await expect(conclave.node('n4')).toHaveAccessibleName('n4: crashed');
    await expectAt(conclave, 'n2', { x: home.x + 30, y: home.y + 60 });
  },
);

test('Esc cancels a drag and leaves nothing to undo', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  await conclave.pause();
  const home = await conclave.getNodeCenter('n3');
  await drag(page, home, 50, -70);
  await page.keyboard.press('Escape');
  await page.mouse.up();
  await expectAt(conclave, 'n3', home);
  await expect(conclave.button('Undo'), 'there is nothing to undo').toHaveCount(0);
});

test(
  'moves a node by keyboard, cancels with Esc and resets its position',
  FULL,
  async ({ page }) => {
    const conclave = await openSteadyRun(page);
    const home = await conclave.getNodeCenter('n3');
    const startMove = async (): Promise<void> => {
      await page.keyboard.press('3');
      await expect(conclave.node('n3')).toHaveAttribute('aria-pressed', 'true');
      await page.keyboard.press('m');
      await page.getByRole('menuitem', { name: /^Move with arrow keys/ }).press('Enter');
      await expect(page.getByText(/^Use the arrow keys to move n3/)).toBeVisible();
      await expect(conclave.node('n3')).toBeFocused();
    };
    const there = { x: home.x + 48 + 8, y: home.y - 8 };
    await startMove();
    await page.keyboard.press('Shift+ArrowRight');
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('ArrowUp');
    await page.keyboard.press('Enter');
    await expect(page.getByText(/^Use the arrow keys to move n3/)).toHaveCount(0);
    await expectAt(conclave, 'n3', there);
    await expect(conclave.node('n3'), 'arrows go from node to node again').toBeFocused();
    await page.keyboard.press('ArrowRight');
    await expect(conclave.node('n4')).toBeFocused();
    await page.keyboard.press('Escape');

    await startMove();
    await page.keyboard.press('ArrowLeft');
    await page.keyboard.press('Escape');
    await expectAt(conclave, 'n3', there);
    await page.keyboard.press('u');
    await expectAt(conclave, 'n3', home);
    await page.keyboard.press('Shift+U');
    await expectAt(conclave, 'n3', there);

    await conclave.node('n3').click({ button: 'right' });
    await page.getByRole('menuitem', { name: 'Reset position', exact: true }).click();
    await expectAt(conclave, 'n3', home);
    await page.keyboard.press('u');
    await expectAt(conclave, 'n3', there);
  },
);

test('the share link keeps node positions', FULL, async ({ page }) => {
  const conclave = await openSteadyRun(page);
  const home = await conclave.getNodeCenter('n5');
  await drag(page, home, 40, 50);
  await page.mouse.up();
  await expect
    .poll(() => JSON.stringify(conclave.getLinkInUrl()?.document['view'] ?? {}))
    .toContain('"n5"');
  const { hash } = new URL(page.url());
  await conclave.openWithFullLoad(hash);
  await expectAt(conclave, 'n5', { x: home.x + 40, y: home.y + 50 });
});
