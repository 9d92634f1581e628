/**
 * Tests pointer input on elements scaled with CSS `zoom`. Browsers report the bounding boxes of
 * such elements in two different ways, and both are covered.
 */
import type { Locator } from 'playwright/test';
import { Caption } from '../support/captionPageObject';
import { getBottom, getBox } from '../support/geometry';
import { Glossary } from '../support/glossaryPageObject';
import { LeaderBar } from '../support/leaderBarPageObject';
import { openRun } from '../support/openRun';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { PresentationPage } from '../support/presentationPageObject';
import { findFirstMatchingMoment } from '../support/runMomentShareLinks';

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

async function expectJustAbove(popup: Locator, trigger: Locator): Promise<void> {
  const [above, below] = [await getBox(popup), await getBox(trigger)];
  expect(Math.abs(below.y - getBottom(above))).toBeLessThan(12);
}

for (const engine of ['standard', 'WebKit']) {
  const isWebKit = engine === 'WebKit';

  test(`presentation mode follows the pointer (${engine} geometry)`, FULL, async ({ page }) => {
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
    const conclave = await openRun(page, fragment);
    const presentation = new PresentationPage(conclave);
    const bar = new LeaderBar(conclave);
    await presentation.enter();

    await test.step('a tooltip appears in the bar', async () => {
      await bar.tooltipTriggers.first().hover();
      await expect(presentation.tooltip).toHaveText(
        (await bar.tooltipTriggers.first().getAttribute('data-tip'))!,
      );
      await expect(bar.tooltip).toHaveCount(0);
    });

    await test.step('a definition appears above its term', async () => {
      const glossary = new Glossary(page);
      const term = glossary.term(new Caption(conclave).text).last();
      await page.mouse.move(300, 300);
      await term.click();
      await expectJustAbove(glossary.card, term);
      await page.keyboard.press('Escape');
    });

    await test.step('the leader bar seeks to the clicked time', async () => {
      // A click just beside the crash marker seeks to the exact time of the crash.
      await bar.clickAt(1000 - 0.006 * (await bar.getSpanMs()), 'markers');
      await expect.poll(() => bar.getPlayheadMs()).toBe(1000);
      await bar.clickAt(400);
      await expect.poll(async () => Math.abs((await bar.getPlayheadMs()) - 400)).toBeLessThan(5);
    });
  });
}
