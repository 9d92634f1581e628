/** Tests playback and the movement of nodes with and without reduced motion. */
import { ClusterAppearance } from '../support/clusterAppearance';
import { PartitionControls } from '../support/clusterViewPageObject';
import type { ConclavePage } from '../support/conclavePageObject';
import { openRaftRun, openRun } from '../support/openRun';
import { stopClock } from '../support/pageClock';
import { expect, FULL, test } from '../support/playwrightFixtures';

// A fake clock makes the frames independent of the machine's speed.
test.use({ speedFactor: 1, isolatedContext: true });
test.beforeEach(({ page }) => page.clock.install());

/** Partitions the network, and returns how many positions n2 has, including its first. */
async function countPositionsDuringPartition(conclave: ConclavePage): Promise<number> {
  const { page } = conclave;
  const [tool, appearance] = [new PartitionControls(conclave), new ClusterAppearance(conclave)];
  for (const key of ['Shift+Digit1', 'Shift+Digit3']) await page.keyboard.press(key);
  await expect(tool.prompt).toBeVisible();
  await stopClock(page);
  const positions = new Set([await appearance.getNodePosition('n2')]);
  await page.keyboard.press('k');
  for (let frame = 0; frame < 12; frame += 1) {
    await page.clock.runFor(20);
    positions.add(await appearance.getNodePosition('n2'));
  }
  await page.clock.resume();
  await expect(tool.heal).toBeEnabled();
  return positions.size;
}

test(
  'with reduced motion, the page starts paused and nothing is animated',
  FULL,
  async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    const conclave = await openRun(page);
    await conclave.expectPlaying(false);
    const animated = await page.evaluate(() =>
      [...document.querySelectorAll('*')].flatMap((element) => {
        const { transitionDuration, animationName } = getComputedStyle(element);
        return parseFloat(transitionDuration) > 0 || animationName !== 'none'
          ? [element.className]
          : [];
      }),
    );
    expect(animated).toEqual([]);

    const [old, at] = [await conclave.leader(), await conclave.ms()];
    await page.keyboard.press('c');
    await conclave.expectNoLeader();
    await page.keyboard.press('n');
    expect(await conclave.leader()).not.toBe(old);
    expect(await conclave.ms()).toBeGreaterThan(at);

    expect(await countPositionsDuringPartition(conclave), 'nodes jump').toBe(2);
  },
);

test('without reduced motion, a partition moves nodes gradually', FULL, async ({ page }) => {
  expect(await countPositionsDuringPartition(await openRaftRun(page, 'rest'))).toBeGreaterThan(3);
});
