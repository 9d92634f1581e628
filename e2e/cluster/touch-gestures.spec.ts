/**
 * Tests touch gestures in the cluster view: tap, long press, pinch, two-finger pan and tap to zoom.
 */
import type { CDPSession, Page } from 'playwright/test';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { ConclavePage } from '../support/conclavePageObject';
import { createShareLink } from '../support/runMomentShareLinks';
import { findMomentInClusterState } from '../support/findMomentInClusterState';

test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

interface Point {
  readonly x: number;
  readonly y: number;
}

/** Sends real touch events through the Chrome DevTools Protocol. */
class TouchInput {
  private constructor(private readonly cdp: CDPSession) {}

  static async of(page: Page): Promise<TouchInput> {
    return new TouchInput(await page.context().newCDPSession(page));
  }

  private async send(type: 'touchStart' | 'touchMove' | 'touchEnd', at: readonly Point[]) {
    const touchPoints = at.map(({ x, y }, id) => ({ x, y, id }));
    await this.cdp.send('Input.dispatchTouchEvent', { type, touchPoints });
  }

  async press(...at: readonly Point[]): Promise<void> {
    for (let count = 1; count <= at.length; count += 1) {
      await this.send('touchStart', at.slice(0, count));
    }
  }

  /** Moves the touches in ten steps. */
  async move(from: readonly Point[], to: readonly Point[]): Promise<void> {
    for (let step = 1; step <= 10; step += 1) {
      const at = from.map(({ x, y }, index) => ({
        x: x + ((to[index]?.x ?? x) - x) * (step / 10),
        y: y + ((to[index]?.y ?? y) - y) * (step / 10),
      }));
      await this.send('touchMove', at);
    }
  }

  /**
   * Lifts all fingers and waits briefly, because the browser merges touches that are only a few
   * milliseconds apart.
   */
  async lift(): Promise<void> {
    await this.send('touchEnd', []);
    await new Promise((done) => setTimeout(done, 150));
  }
}

test('a tap opens the toolbar, and a long press opens a working menu', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
  await conclave.node('n2').tap();
  await expect(conclave.toolbar('n2')).toBeVisible();
  const touch = await TouchInput.of(page);
  const at = await conclave.getNodeCenter('n4');
  await touch.press(at);
  const menu = page.getByRole('menu', { name: 'n4', exact: true });
  await expect(menu).toBeVisible();
  await touch.lift();
  await expect(menu, 'lifting the finger does not put it away').toBeVisible();
  await expect(conclave.toolbar('n2')).toHaveCount(0);
  await menu.getByRole('menuitem', { name: 'Crash', exact: true }).tap();
  await expect(conclave.node('n4')).toHaveAccessibleName('n4: crashed');
});

test('two fingers zoom and pan without selecting or dragging a node', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
  const [a, b] = [await conclave.getNodeCenter('n1'), await conclave.getNodeCenter('n3')];
  const initialDistance = Math.hypot(a.x - b.x, a.y - b.y);
  const getDistance = async (): Promise<number> => {
    const [one, two] = [await conclave.getNodeCenter('n1'), await conclave.getNodeCenter('n3')];
    return Math.hypot(one.x - two.x, one.y - two.y);
  };
  const touch = await TouchInput.of(page);
  const middle = { x: 195, y: a.y + 140 };
  const pair = (half: number, by = 0): readonly Point[] => [
    { x: middle.x - half + by, y: middle.y },
    { x: middle.x + half + by, y: middle.y },
  ];
  await touch.press(...pair(40));
  await touch.move(pair(40), pair(120));
  await touch.lift();
  await expect.poll(getDistance).toBeGreaterThan(initialDistance * 2.6);
  expect(await getDistance()).toBeLessThan(initialDistance * 3.4);
  const before = await conclave.getNodeCenter('n1');
  await touch.press(...pair(60));
  await touch.move(pair(60), pair(60, 45));
  await touch.lift();
  await expect
    .poll(async () => (await conclave.getNodeCenter('n1')).x)
    .toBeCloseTo(before.x + 45, -0.5);
  await expect(page.getByRole('toolbar', { name: /^Actions for/ })).toHaveCount(0);
  expect(conclave.getLinkInUrl()?.document['view']).toBeUndefined();
  await conclave.button('Reset zoom').tap();
  await expect.poll(getDistance).toBeCloseTo(initialDistance, 0);
});

test(
  'in a large cluster, the first tap zooms in and the second selects',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open(
      await createShareLink({
        v: 2,
        algorithm: 'raft',
        nodes: 25,
        seed: '3',
        initial: { leader: 'n1' },
      }),
    );
    await conclave.pause();
    await conclave.node('n7').tap();
    await expect(conclave.button('Reset zoom')).toBeVisible();
    await expect(conclave.toolbar('n7')).toHaveCount(0);
    const [a, b] = [await conclave.getNodeCenter('n7'), await conclave.getNodeCenter('n8')];
    expect(Math.hypot(a.x - b.x, a.y - b.y), 'room for a finger').toBeGreaterThanOrEqual(44);
    await conclave.node('n7').tap();
    await expect(conclave.toolbar('n7')).toBeVisible();
  },
);

test('a one-finger drag moves a node', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
  const home = await conclave.getNodeCenter('n3');
  const there = { x: home.x - 40, y: home.y - 60 };
  const touch = await TouchInput.of(page);
  await touch.press(home);
  await touch.move([home], [there]);
  await touch.lift();
  await expect.poll(async () => (await conclave.getNodeCenter('n3')).y).toBeCloseTo(there.y, -0.5);
});
