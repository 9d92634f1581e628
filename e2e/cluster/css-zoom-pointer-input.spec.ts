/**
 * Tests pointer input on elements scaled with CSS `zoom`. Browsers report the bounding boxes of
 * such elements in two different ways, and both are covered.
 */
import type { Locator, Page } from 'playwright/test';
import { ConclavePage } from '../support/conclavePageObject';
import { findFirstMatchingMoment } from '../support/runMomentShareLinks';
import { expect, FULL, tagFullUnless, test } from '../support/playwrightFixtures';

test.use({ viewport: { width: 1024, height: 768 } });

/**
 * Runs in the page. Makes elements report their bounding boxes divided by the CSS zoom, as WebKit
 * does.
 */
function emulateWebKitGeometry(): void {
  Element.prototype.getBoundingClientRect = function (this: Element): DOMRect {
    const { x, y, width, height } = this.getClientRects()[0] ?? new DOMRect();
    const zoom = this.currentCSSZoom;
    return new DOMRect(x / zoom, y / zoom, width / zoom, height / zoom);
  };
}

async function getBox(locator: Locator) {
  const box = await locator.boundingBox();
  if (box === null) throw new Error('the element is not visible');
  return box;
}

async function clickAt(locator: Locator, shareX: number, shareY: number): Promise<void> {
  const { x, y, width, height } = await getBox(locator);
  await locator.page().mouse.click(x + width * shareX, y + height * shareY);
}

async function openPresenting(page: Page, isWebKit: boolean): Promise<ConclavePage> {
  if (isWebKit) await page.addInitScript(emulateWebKitGeometry);
  const { fragment } = await findFirstMatchingMoment(
    {
      v: 2,
      algorithm: 'raft',
      nodes: 5,
      initial: { leader: 'n1' },
      commands: [{ atMs: 1000, do: 'crash', node: 'leader' }],
    },
    ({ world }) => world.leaderships.some(({ node }) => node !== 'n1'),
  );
  const conclave = new ConclavePage(page);
  await conclave.open(fragment);
  await page.keyboard.press('f');
  await expect(page.getByRole('toolbar', { name: 'Presentation mode' })).toBeVisible();
  return conclave;
}

for (const engine of ['standard', 'WebKit']) {
  const isWebKit = engine === 'WebKit';

  test(
    `the leader bar seeks to the clicked time in presentation mode (${engine} geometry)`,
    tagFullUnless(isWebKit),
    async ({ page }) => {
      const { leaderBar } = await openPresenting(page, isWebKit);
      const readMs = async (): Promise<number> =>
        Number(await leaderBar.getAttribute('aria-valuenow'));
      const spanMs = Number(await leaderBar.getAttribute('aria-valuemax'));
      await clickAt(leaderBar, 400 / spanMs, 0.3);
      await expect.poll(async () => Math.abs((await readMs()) - 400)).toBeLessThan(5);
      // A click just beside the crash marker seeks to the exact time of the crash.
      await clickAt(leaderBar, 1000 / spanMs - 0.006, 0.7);
      await expect.poll(readMs).toBe(1000);
    },
  );

  test(
    `a tooltip appears above its zoomed trigger (${engine} geometry)`,
    FULL,
    async ({ page }) => {
      const { leaderBar } = await openPresenting(page, isWebKit);
      const trigger = leaderBar.locator('[data-tip]').first();
      await trigger.hover();
      const [target, tooltip] = [await getBox(trigger), await getBox(page.locator('.tooltip'))];
      expect(Math.abs(target.y - (tooltip.y + tooltip.height))).toBeLessThan(12);
    },
  );

  test(
    `the timeline divider and glossary follow the pointer in presentation mode (${engine} geometry)`,
    FULL,
    async ({ page }) => {
      await openPresenting(page, isWebKit);
      const term = page.locator('[data-caption] .term').last();
      await page.mouse.move(300, 300);
      await term.click();
      const [word, card] = [await getBox(term), await getBox(page.locator('.term-card'))];
      expect(Math.abs(word.y - (card.y + card.height))).toBeLessThan(12);
      await page.keyboard.press('Escape');

      await page
        .getByRole('toolbar', { name: 'Presentation mode' })
        .getByRole('button', { name: 'Timeline' })
        .click();
      const divider = page.locator('.timeline__divider');
      await divider.hover();
      const { x, y, width, height } = await getBox(divider);
      await page.mouse.down();
      await page.mouse.move(x + width / 2, y + height / 2 - 60);
      await page.mouse.up();
      await expect.poll(async () => Math.abs((await getBox(divider)).y - (y - 60))).toBeLessThan(3);
    },
  );
}
