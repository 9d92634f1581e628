/** Tests zooming and panning by wheel, keyboard and drag, and that they do not affect the run. */
import { ClusterView } from '../support/clusterViewPageObject';
import { getBottom, getBox, getRight, waitForPaint } from '../support/geometry';
import { drag } from '../support/gestures';
import { openRaftRun, openRun } from '../support/openRun';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { createShareLink } from '../support/runMomentShareLinks';

const MIN_FONT_PX = 12.95;

test('the wheel zooms, and dragging the background pans', FULL, async ({ page }) => {
  const conclave = await openRaftRun(page, 'rest');
  const view = new ClusterView(conclave);
  const home = await conclave.getNodeCenter('n3');
  const expectNotZoomed = async (): Promise<void> => {
    await expect(view.resetZoom).toHaveCount(0);
    await expect.poll(async () => (await conclave.getNodeCenter('n3')).x).toBeCloseTo(home.x, 0);
  };
  const stage = await getBox(conclave.stage);
  const corner = { x: stage.x + 30, y: stage.y + 40 };

  await test.step('the whole picture does not pan', async () => {
    await expectNotZoomed();
    await drag(page, corner, 80, 60);
    expect(await conclave.getNodeCenter('n3')).toEqual(home);
  });

  await test.step('the wheel zooms around the pointer, up to six times', async () => {
    const getDistance = (): Promise<number> => view.getDistance('n3', 'n4');
    const initialDistance = await getDistance();
    await view.turnWheel(home, -400);
    await expect.poll(getDistance).toBeGreaterThan(initialDistance * 1.6);
    await view.expectNodeAt('n3', home);
    await view.turnWheel(home, -900, 8);
    await expect.poll(getDistance).toBeGreaterThan(initialDistance * 5.9);
    expect(await getDistance()).toBeLessThan(initialDistance * 6.1);
    expect(await view.getSmallestFontSize()).toBeGreaterThanOrEqual(MIN_FONT_PX);
    await view.turnWheel(home, 900, 12);
    await expectNotZoomed();
  });

  await test.step('a zoomed picture pans without cutting links', async () => {
    const top = await conclave.getNodeCenter('n1');
    await view.turnWheel({ x: top.x, y: top.y + 200 }, -500);
    await expect(view.resetZoom).toBeVisible();
    await waitForPaint(page);
    const { x, y } = await conclave.getNodeCenter('n1');
    await drag(page, corner, 40, 30);
    await expect.poll(async () => (await conclave.getNodeCenter('n1')).x).toBeCloseTo(x + 40, 0);
    expect((await conclave.getNodeCenter('n1')).y).toBeCloseTo(y + 30, 0);
    await expect(conclave.leaders).toHaveCount(1);
    await view.resetZoom.click();
    await expectNotZoomed();
    expect(conclave.getUserCommands()).toEqual([]);
  });
});

test(
  'Z zooms to the selection, keeps the focused node visible and resets on a second press',
  FULL,
  async ({ page }) => {
    const link = await createShareLink({ v: 2, algorithm: 'raft', nodes: 25, seed: '3' });
    const conclave = await openRun(page, link);
    const view = new ClusterView(conclave);
    await conclave.pause();
    const initialDistance = await view.getDistance('n5', 'n6');
    await page.keyboard.press('5');
    await page.keyboard.press('z');
    await expect.poll(() => view.getDistance('n5', 'n6')).toBeGreaterThan(initialDistance * 2.4);
    const stage = await getBox(conclave.stage);
    const isInView = async (id: string): Promise<boolean> => {
      const { x, y } = await conclave.getNodeCenter(id);
      return x > stage.x && y > stage.y && x < getRight(stage) && y < getBottom(stage);
    };
    expect(await isInView('n5')).toBe(true);
    await conclave.node('n5').focus();
    for (let presses = 0; presses < 25; presses += 1) {
      await page.keyboard.press('ArrowRight');
      const id = `n${((5 + presses) % 25) + 1}`;
      await expect(conclave.node(id)).toBeFocused();
      await expect.poll(() => isInView(id), `${id} is visible`).toBe(true);
    }
    await page.keyboard.press('z');
    await expect(view.resetZoom).toHaveCount(0);
    await expect.poll(() => view.getDistance('n5', 'n6')).toBeCloseTo(initialDistance, 0);
  },
);

test(
  'zooming in shows node names in a large cluster, and is not stored in the link',
  FULL,
  async ({ page }) => {
    const initial = { leader: 'n1' };
    const link = await createShareLink({ v: 2, algorithm: 'raft', nodes: 50, seed: '3', initial });
    const conclave = await openRun(page, link);
    const view = new ClusterView(conclave);
    await conclave.pause();
    await view.turnWheel(await conclave.getNodeCenter('n20'), -400, 4);
    await expect(view.resetZoom).toBeVisible();
    await expect(view.name('n20')).toBeVisible();
    expect(await view.getSmallestFontSize()).toBeGreaterThanOrEqual(MIN_FONT_PX);
    await page.keyboard.press('c');
    await conclave.expectCrashed('n1');
    await expect.poll(() => conclave.getUserCommands()).toHaveLength(1);
    expect(JSON.stringify(conclave.getLinkInUrl()!.document)).not.toContain('zoom');
    await page.keyboard.press('u');
    await conclave.expectCrashed('n1', false);
    await expect(view.resetZoom, 'undo keeps the zoom').toBeVisible();
  },
);
