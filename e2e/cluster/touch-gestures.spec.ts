/**
 * Tests touch gestures in the cluster view: tap, long press, pinch, two-finger pan and tap to zoom.
 */
import { ClusterView } from '../support/clusterViewPageObject';
import type { Point } from '../support/geometry';
import { TouchInput } from '../support/gestures';
import { getMenuItem, getNodeMenu } from '../support/menuHelpers';
import { openRaftRun, openRun } from '../support/openRun';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { createShareLink } from '../support/runMomentShareLinks';

test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

test(
  'a tap opens the toolbar, a long press opens the menu, and a drag moves a node',
  FULL,
  async ({ page }) => {
    const conclave = await openRaftRun(page, 'rest');
    await conclave.node('n2').tap();
    await expect(conclave.toolbar('n2')).toBeVisible();

    const touch = await TouchInput.of(page);
    await touch.press(await conclave.getNodeCenter('n4'));
    await expect(getNodeMenu(page, 'n4')).toBeVisible();
    await touch.lift();
    await expect(getNodeMenu(page, 'n4'), 'lifting the finger does not close it').toBeVisible();
    await expect(conclave.toolbar('n2')).toHaveCount(0);
    await getMenuItem(page, 'Crash').tap();
    await conclave.expectCrashed('n4');

    const home = await conclave.getNodeCenter('n3');
    const there = { x: home.x - 40, y: home.y - 60 };
    await touch.swipe([home], [there]);
    await expect
      .poll(async () => (await conclave.getNodeCenter('n3')).y)
      .toBeCloseTo(there.y, -0.5);
  },
);

test('two fingers zoom and pan without selecting or dragging a node', FULL, async ({ page }) => {
  const conclave = await openRaftRun(page, 'rest');
  const view = new ClusterView(conclave);
  const getDistance = (): Promise<number> => view.getDistance('n1', 'n3');
  const initialDistance = await getDistance();
  const y = (await conclave.getNodeCenter('n1')).y + 140;
  const getFingers = (spread: number, dx = 0): readonly Point[] => [
    { x: 195 - spread + dx, y },
    { x: 195 + spread + dx, y },
  ];
  const touch = await TouchInput.of(page);
  await touch.swipe(getFingers(40), getFingers(120));
  await expect.poll(getDistance).toBeGreaterThan(initialDistance * 2.6);
  expect(await getDistance()).toBeLessThan(initialDistance * 3.4);
  const { x } = await conclave.getNodeCenter('n1');
  await touch.swipe(getFingers(60), getFingers(60, 45));
  await expect.poll(async () => (await conclave.getNodeCenter('n1')).x).toBeCloseTo(x + 45, -0.5);
  await expect(view.toolbars).toHaveCount(0);
  expect(conclave.getLinkInUrl()?.document['view']).toBeUndefined();
  await view.resetZoom.tap();
  await expect.poll(getDistance).toBeCloseTo(initialDistance, 0);
});

test(
  'in a large cluster, the first tap zooms in and the second selects',
  FULL,
  async ({ page }) => {
    const initial = { leader: 'n1' };
    const link = await createShareLink({ v: 2, algorithm: 'raft', nodes: 25, seed: '3', initial });
    const conclave = await openRun(page, link);
    const view = new ClusterView(conclave);
    await conclave.pause();
    await conclave.node('n7').tap();
    await expect(view.resetZoom).toBeVisible();
    await expect(conclave.toolbar('n7')).toHaveCount(0);
    await expect
      .poll(() => view.getDistance('n7', 'n8'), 'room for a finger')
      .toBeGreaterThanOrEqual(44);
    await conclave.node('n7').tap();
    await expect(conclave.toolbar('n7')).toBeVisible();
  },
);
