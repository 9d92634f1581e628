/** Tests zooming and panning by wheel, keyboard and drag, and that they do not affect the run. */
import type { Page } from 'playwright/test';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { ConclavePage } from '../support/conclavePageObject';
import { createShareLink } from '../support/runMomentShareLinks';
import { findMomentInClusterState } from '../support/findMomentInClusterState';

/** Returns the smallest rendered font size in the cluster view, in CSS px. */
function getSmallestFontSize(conclave: ConclavePage): Promise<number> {
  return conclave.stage.evaluate((svg) => {
    const sizes = [...svg.querySelectorAll('text')]
      .filter((text) => text.textContent !== '' && text.checkVisibility())
      .map((text) => {
        const scale = Math.abs((text as SVGGraphicsElement).getScreenCTM()?.d ?? 1);
        return Number.parseFloat(getComputedStyle(text).fontSize) * scale;
      });
    return Math.min(...sizes);
  });
}

async function getDistance(conclave: ConclavePage, a: string, b: string): Promise<number> {
  const [one, two] = [await conclave.getNodeCenter(a), await conclave.getNodeCenter(b)];
  return Math.hypot(one.x - two.x, one.y - two.y);
}

async function wheelAt(page: Page, at: { x: number; y: number }, by: number): Promise<void> {
  await page.mouse.move(at.x, at.y);
  await page.mouse.wheel(0, by);
}

test('the wheel zooms around the pointer within its limits', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
  await expect(conclave.button('Reset zoom')).toHaveCount(0);
  const [home, initialDistance] = [
    await conclave.getNodeCenter('n3'),
    await getDistance(conclave, 'n3', 'n4'),
  ];
  await wheelAt(page, home, -400);
  await expect.poll(() => getDistance(conclave, 'n3', 'n4')).toBeGreaterThan(initialDistance * 1.6);
  const near = await conclave.getNodeCenter('n3');
  expect(Math.hypot(near.x - home.x, near.y - home.y), 'it stays under the pointer').toBeLessThan(
    2,
  );
  for (let turn = 0; turn < 8; turn += 1) await page.mouse.wheel(0, -900);
  await expect.poll(() => getDistance(conclave, 'n3', 'n4')).toBeGreaterThan(initialDistance * 5.9);
  expect(await getDistance(conclave, 'n3', 'n4'), 'six times, no more').toBeLessThan(
    initialDistance * 6.1,
  );
  expect(await getSmallestFontSize(conclave)).toBeGreaterThanOrEqual(12.95);
  for (let turn = 0; turn < 12; turn += 1) await page.mouse.wheel(0, 900);
  await expect(conclave.button('Reset zoom')).toHaveCount(0);
  await expect.poll(async () => (await conclave.getNodeCenter('n3')).x).toBeCloseTo(home.x, 0);
});

test(
  'dragging the background pans without cutting links, and the button resets the zoom',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
    const home = await conclave.getNodeCenter('n1');
    const stage = await conclave.stage.boundingBox();
    const corner = { x: (stage?.x ?? 0) + 30, y: (stage?.y ?? 0) + 40 };
    const drag = async (dx: number, dy: number): Promise<void> => {
      await page.mouse.move(corner.x, corner.y);
      await page.mouse.down();
      await page.mouse.move(corner.x + dx, corner.y + dy, { steps: 5 });
      await page.mouse.up();
    };
    await drag(80, 60);
    expect(await conclave.getNodeCenter('n1'), 'the whole picture stays').toEqual(home);
    await wheelAt(page, { x: home.x, y: home.y + 200 }, -500);
    await expect(conclave.button('Reset zoom')).toBeVisible();
    const before = await conclave.getNodeCenter('n1');
    await drag(40, 30);
    await expect
      .poll(async () => (await conclave.getNodeCenter('n1')).x)
      .toBeCloseTo(before.x + 40, 0);
    expect((await conclave.getNodeCenter('n1')).y).toBeCloseTo(before.y + 30, 0);
    await expect(conclave.leaders).toHaveCount(1);
    await conclave.button('Reset zoom').click();
    await expect(conclave.button('Reset zoom')).toHaveCount(0);
    await expect.poll(async () => (await conclave.getNodeCenter('n1')).x).toBeCloseTo(home.x, 0);
    expect(conclave.getUserCommands(), 'nothing was done to the run').toEqual([]);
  },
);

test(
  'Z zooms to the selection, keeps the focused node visible and resets on a second press',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open(await createShareLink({ v: 2, algorithm: 'raft', nodes: 25, seed: '3' }));
    await conclave.pause();
    const initialDistance = await getDistance(conclave, 'n5', 'n6');
    await page.keyboard.press('5');
    await page.keyboard.press('z');
    await expect
      .poll(() => getDistance(conclave, 'n5', 'n6'))
      .toBeGreaterThan(initialDistance * 2.4);
    const stage = (await conclave.stage.boundingBox()) ?? { x: 0, y: 0, width: 0, height: 0 };
    const isInView = async (id: string): Promise<boolean> => {
      const { x, y } = await conclave.getNodeCenter(id);
      const [dx, dy] = [x - stage.x, y - stage.y];
      return dx > 0 && dy > 0 && dx < stage.width && dy < stage.height;
    };
    expect(await isInView('n5')).toBe(true);
    await conclave.node('n5').focus();
    for (let presses = 0; presses < 25; presses += 1) {
      await page.keyboard.press('ArrowRight');
      const id = `n${((5 + presses) % 25) + 1}`;
      await expect(conclave.node(id)).toBeFocused();
      await expect.poll(() => isInView(id), { message: `${id} is in sight` }).toBe(true);
    }
    await page.keyboard.press('z');
    await expect(conclave.button('Reset zoom')).toHaveCount(0);
    await expect.poll(() => getDistance(conclave, 'n5', 'n6')).toBeCloseTo(initialDistance, 0);
  },
);

test(
  'zooming in shows node names in a large cluster, and is not stored in the link',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open(
      await createShareLink({
        v: 2,
        algorithm: 'raft',
        nodes: 50,
        seed: '3',
        initial: { leader: 'n1' },
      }),
    );
    await conclave.pause();
    const middle = await conclave.getNodeCenter('n20');
    for (let turn = 0; turn < 4; turn += 1) await wheelAt(page, middle, -400);
    await expect(conclave.button('Reset zoom')).toBeVisible();
    const label = conclave.stage.locator('[data-label="n20"]');
    await expect(label.getByText('n20', { exact: true })).toBeVisible();
    expect(await getSmallestFontSize(conclave)).toBeGreaterThanOrEqual(12.95);
    const hash = JSON.stringify(conclave.getLinkInUrl()?.document ?? {});
    expect(hash).not.toContain('zoom');
    await page.keyboard.press('c');
    await expect(conclave.node('n1')).toHaveAccessibleName('n1: crashed');
    await page.keyboard.press('u');
    await expect(conclave.node('n1')).not.toHaveAccessibleName('n1: crashed');
    await expect(conclave.button('Reset zoom'), 'undo does not know of it').toBeVisible();
  },
);
