/** Tests playback and the movement of nodes with and without reduced motion. */
import { ClusterAppearance } from '../support/clusterAppearance';
import { PartitionTool } from '../support/clusterViewPageObject';
import type { ConclavePage } from '../support/conclavePageObject';
import { openRaftRun, openRun } from '../support/openRun';
import { expect, test } from '../support/playwrightFixtures';

test.use({ speedFactor: 1 });

/** Partitions the network, and returns how many positions n2 has, including its first. */
async function countPositionsDuringPartition(conclave: ConclavePage): Promise<number> {
  const tool = new PartitionTool(conclave);
  for (const key of ['Shift+Digit1', 'Shift+Digit3', 'k']) await conclave.page.keyboard.press(key);
  await expect(tool.prompt).toBeVisible();
  const positions = await new ClusterAppearance(conclave).countPositionsAfterEnter('n2');
  await expect(tool.heal).toBeEnabled();
  return positions;
}

test('with reduced motion, the page starts paused and nothing is animated', async ({ page }) => {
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
});

test('without reduced motion, a partition moves nodes gradually', async ({ page }) => {
  expect(await countPositionsDuringPartition(await openRaftRun(page, 'rest'))).toBeGreaterThan(3);
});
