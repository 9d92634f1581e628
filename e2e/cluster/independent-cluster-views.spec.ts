/** Tests that two cluster views on one page are independent. */
import type { Page } from 'playwright/test';
import type { Point } from '../support/geometry';
import { getBox, getCenter } from '../support/geometry';
import { dragElement } from '../support/gestures';
import { expect, FULL, test } from '../support/playwrightFixtures';
import {
  ClusterSide,
  getSimulatedLeaders,
  openTwoClusters,
} from '../support/twoClustersPageObject';

test.use({ isolatedContext: true });

const getNodeCenter = async (side: ClusterSide, id: string): Promise<Point> =>
  getCenter(await getBox(side.node(id)));

/** Returns the markup of one cluster view once it has not changed for 300 ms. */
async function getStableMarkup(page: Page, side: ClusterSide): Promise<string> {
  let markup = await side.getMarkup();
  await expect
    .poll(async () => {
      const before = markup;
      await page.clock.runFor(300);
      markup = await side.getMarkup();
      return markup === before;
    })
    .toBe(true);
  return markup;
}

/** Each interaction waits until its effect is visible. */
const INTERACTIONS: Readonly<Record<string, (page: Page, side: ClusterSide) => Promise<void>>> = {
  'a click': async (_, side) => {
    await side.node('n2').click();
    await expect(side.toolbar('n2')).toBeVisible();
  },
  'a drag': async (_, side) => {
    const { x } = await getNodeCenter(side, 'n1');
    await dragElement(side.node('n1'), 60, 20);
    await expect.poll(async () => (await getNodeCenter(side, 'n1')).x).toBeCloseTo(x + 60, 0);
  },
  'a move by keyboard': async (page, side) => {
    const { x } = await getNodeCenter(side, 'n3');
    await side.node('n3').click({ button: 'right' });
    await side.moveWithArrowKeys.press('Enter');
    await expect(side.node('n3')).toBeFocused();
    await page.keyboard.press('Shift+ArrowRight');
    await page.keyboard.press('Enter');
    // The node's ring and labels can shift its bounding box by a pixel.
    await expect
      .poll(async () => Math.abs((await getNodeCenter(side, 'n3')).x - x - 48))
      .toBeLessThan(2);
  },
  playback: async (_, side) => {
    const before = (await side.clock.textContent()) ?? '';
    await side.play.click();
    await expect(side.clock).not.toHaveText(before);
    await side.pause.click();
  },
  'a fault': async (_, side) => {
    await side.crash('n2');
    await expect(side.node('n2')).toHaveAccessibleName(/crashed/);
  },
  zooming: async (page, side) => {
    const { x, y } = await getNodeCenter(side, 'n3');
    await page.mouse.move(x, y);
    await page.mouse.wheel(0, -400);
    await expect(side.resetZoom).toBeVisible();
  },
};

test('interacting with one cluster view does not affect the other', FULL, async ({ page }) => {
  await page.clock.install();
  await openTwoClusters(page, test.info().outputPath('page'));
  const [raft, bully] = [new ClusterSide(page, 'raft'), new ClusterSide(page, 'bully')];
  const expectOwnLeaders = (): Promise<void> =>
    expect(async () => {
      const drawn = [await raft.getDrawnLeaders(), await bully.getDrawnLeaders()];
      expect(drawn).toEqual(await getSimulatedLeaders(page));
    }).toPass();
  await expect(raft.nodes).toHaveCount(5);
  await expect(bully.nodes).toHaveCount(4);
  await expectOwnLeaders();
  for (const [side, other] of [
    [raft, bully],
    [bully, raft],
  ] as const) {
    // The other view shows a hint until the mouse has left it.
    await side.node('n1').hover();
    const before = await getStableMarkup(page, other);
    for (const [interaction, perform] of Object.entries(INTERACTIONS)) {
      await perform(page, side);
      const after = await getStableMarkup(page, other);
      expect(after, `${interaction} in ${side.algorithm}`).toBe(before);
    }
    await expectOwnLeaders();
  }
});
