/**
 * Tests node animation with and without reduced motion, and which regions screen readers announce.
 */
import { expect, FULL, test } from '../support/playwrightFixtures';
import { ConclavePage } from '../support/conclavePageObject';
import { findMomentInClusterState } from '../support/findMomentInClusterState';

test.describe('with reduced motion', () => {
  test.use({ reducedMotion: 'reduce' });

  test('the page starts paused with a leader, and shortcuts still work', FULL, async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open();
    await conclave.expectPlaying(false);
    const old = await conclave.leader();
    const at = await conclave.ms();
    await page.keyboard.press('c');
    await conclave.expectNoLeader();
    await page.keyboard.press('n');
    expect(await conclave.leader()).not.toBe(old);
    expect(await conclave.ms()).toBeGreaterThan(at);
  });

  test('a partition moves nodes without animation', FULL, async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
    const before = await conclave.getNodeCenter('n2');
    await page.keyboard.press('Shift+Digit1');
    await page.keyboard.press('Shift+Digit3');
    await page.keyboard.press('k');
    await page.keyboard.press('Enter');
    await expect(conclave.button('Heal')).toBeEnabled();
    const distinctLayouts = await page.evaluate(async () => {
      const read = () =>
        [...document.querySelectorAll('[data-node]')].map((node) => node.getAttribute('transform'));
      const places = new Set<string>();
      for (let frame = 0; frame < 12; frame += 1) {
        await new Promise(requestAnimationFrame);
        places.add(read().join());
      }
      return places.size;
    });
    expect(distinctLayouts, 'places over twelve frames').toBe(1);
    expect(await conclave.getNodeCenter('n2')).not.toEqual(before);
  });
});

test.describe('without reduced motion', () => {
  test.use({ speedFactor: 1 });

  test('a partition animates nodes to their new positions', async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
    await page.keyboard.press('Shift+Digit1');
    await page.keyboard.press('Shift+Digit3');
    await page.keyboard.press('k');
    const places = await page.evaluate(async () => {
      const read = () =>
        document.querySelector('[data-node="n2"]')?.getAttribute('transform') ?? '';
      const seen = new Set<string>();
      document.dispatchEvent(
        new KeyboardEvent('keydown', { key: 'Enter', code: 'Enter', bubbles: true }),
      );
      for (let frame = 0; frame < 30; frame += 1) {
        await new Promise(requestAnimationFrame);
        seen.add(read());
      }
      return seen.size;
    });
    expect(places).toBeGreaterThan(2);
  });
});

test('only the caption and notifications are live regions', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  await expect(conclave.notices).toBeAttached();
  // The Overview loads after the first frames.
  await expect(conclave.details.getByRole('heading', { name: /^Election/ })).toBeVisible();
  const live = await page.evaluate(() =>
    [...document.querySelectorAll('[aria-live], [role=status], [role=log], [role=alert]')].map(
      (element) => element.getAttribute('aria-label'),
    ),
  );
  expect(live.sort()).toEqual(['Caption', 'Notifications']);
  await expect(page.getByRole('img')).toHaveCount(0);
  await expect(conclave.nodeStates.getByRole('listitem')).toHaveCount(5);
  await expect(conclave.nodeStates).toContainText('is the leader');
});
