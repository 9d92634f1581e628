/**
 * Tests moving nodes by drag and keyboard, undoing moves and keeping positions in the share link.
 */
import { ClusterView } from '../support/clusterViewPageObject';
import { pressRepeatedly, startDrag } from '../support/gestures';
import { openRaftRun, openRun } from '../support/openRun';
import { expect, FULL, test } from '../support/playwrightFixtures';

test('a drag moves a node, and can be canceled, undone and shared', FULL, async ({ page }) => {
  const conclave = await openRun(page);
  await conclave.pause();
  const view = new ClusterView(conclave);
  const home = await conclave.getNodeCenter('n1');
  const there = { x: home.x - 60, y: home.y + 90 };

  await test.step('Esc cancels the drag and leaves nothing to undo', async () => {
    await startDrag(page, home, -60, 90);
    await page.keyboard.press('Escape');
    await page.mouse.up();
    await view.expectNodeAt('n1', home);
    await expect(conclave.undo).toBeHidden();
  });

  await test.step('the drag selects nothing and cuts no link', async () => {
    await view.dragNode('n1', -60, 90);
    await view.expectNodeAt('n1', there);
    await expect(conclave.toolbar('n1')).toHaveCount(0);
    await expect(conclave.leaders).toHaveCount(1);
  });

  await test.step('undo and redo', async () => {
    await conclave.undo.click();
    await view.expectNodeAt('n1', home);
    await conclave.redo.click();
    await view.expectNodeAt('n1', there);
  });

  await test.step('the share link keeps the position', async () => {
    await expect
      .poll(() => JSON.stringify(conclave.getLinkInUrl()?.document['view'] ?? {}))
      .toContain('"n1"');
    await conclave.reopenFromUrl();
    await view.expectNodeAt('n1', there);
  });
});

test(
  'undo reverts actions and moves in reverse order, and restores the playhead',
  FULL,
  async ({ page }) => {
    const conclave = await openRaftRun(page, 'rest');
    const view = new ClusterView(conclave);
    const home = await conclave.getNodeCenter('n2');
    const there = { x: home.x + 30, y: home.y + 60 };
    const ms = await conclave.ms();
    await view.dragNode('n2', 30, 60);
    await pressRepeatedly(page, '.', 3);
    await page.keyboard.press('4');
    await page.keyboard.press('c');
    await conclave.expectCrashed('n4');
    await page.keyboard.press('u');
    await conclave.expectCrashed('n4', false);
    await view.expectNodeAt('n2', there);
    await page.keyboard.press('u');
    await view.expectNodeAt('n2', home);
    expect(await conclave.ms()).toBe(ms);
    await pressRepeatedly(page, 'Shift+U', 2);
    await conclave.expectCrashed('n4');
    await view.expectNodeAt('n2', there);
  },
);

test(
  'moves a node by keyboard, cancels with Esc and resets its position',
  FULL,
  async ({ page }) => {
    const conclave = await openRaftRun(page, 'rest');
    const view = new ClusterView(conclave);
    const home = await conclave.getNodeCenter('n3');
    const there = { x: home.x + 48 + 8, y: home.y - 8 };
    await view.startMoveByKeyboard('n3');
    for (const key of ['Shift+ArrowRight', 'ArrowRight', 'ArrowUp', 'Enter']) {
      await page.keyboard.press(key);
    }
    await expect(view.moveHint('n3')).toHaveCount(0);
    await view.expectNodeAt('n3', there);
    await expect(conclave.node('n3')).toBeFocused();
    await page.keyboard.press('ArrowRight');
    await expect(conclave.node('n4'), 'arrows go from node to node again').toBeFocused();
    await page.keyboard.press('Escape');

    await view.startMoveByKeyboard('n3');
    await page.keyboard.press('ArrowLeft');
    await page.keyboard.press('Escape');
    await view.expectNodeAt('n3', there);
    await page.keyboard.press('u');
    await view.expectNodeAt('n3', home);
    await page.keyboard.press('Shift+U');
    await view.expectNodeAt('n3', there);

    await view.resetPosition('n3');
    await view.expectNodeAt('n3', home);
    await page.keyboard.press('u');
    await view.expectNodeAt('n3', there);
  },
);
