/**
 * Tests that on small screens, controls are large enough and labeled, and that nothing overlaps.
 */
import type { Page } from 'playwright/test';
import { expect, test } from '../support/playwrightFixtures';
import { ConclavePage } from '../support/conclavePageObject';
import { createShareLink } from '../support/runMomentShareLinks';

/**
 * The selector for controls whose size is checked. It excludes glossary terms, which are inline
 * text and only one line high.
 */
const CONTROLS = 'button, select, input, [role=tab], [role=menuitem]';

/** Lists the controls that are shorter than `minHeightPx` or partly off screen. */
function findSmallOrOffscreenControls(page: Page, minHeightPx: number): Promise<readonly string[]> {
  return page.locator(CONTROLS).evaluateAll(
    (all, minHeight) =>
      all.flatMap((one) => {
        const { width, height, left, right, bottom } = one.getBoundingClientRect();
        const isVisible = one.checkVisibility({ visibilityProperty: true }) && width > 1;
        const fits = left >= 0 && right <= innerWidth + 0.5 && bottom <= innerHeight + 0.5;
        const name = one.ariaLabel ?? one.textContent;
        return isVisible && !(fits && height > minHeight - 0.1)
          ? [`${name}: ${width} x ${height}`]
          : [];
      }),
    minHeightPx,
  );
}

/** Lists the controls, legend entries and captions whose center is covered by another element. */
function findCoveredElements(page: Page): Promise<readonly string[]> {
  return page.locator(`${CONTROLS}, .legend li, [data-caption]`).evaluateAll((all) =>
    all.flatMap((one) => {
      const { left, top, width, height } = one.getBoundingClientRect();
      if (!one.checkVisibility({ visibilityProperty: true }) || width <= 1) return [];
      const hit = document.elementFromPoint(left + width / 2, top + height / 2);
      const isFree = hit !== null && (one.contains(hit) || hit.contains(one));
      return isFree ? [] : [one.ariaLabel ?? one.textContent ?? ''];
    }),
  );
}

const scenario = {
  ...({ v: 2, algorithm: 'raft', nodes: 5, seed: '7' } as const),
  name: 'A name that is rather long for a row as short as this one',
  about:
    'What it is about takes more than one line on a phone, and stands where it covers nothing.',
};

test.describe('a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('icons have labels, touch targets are large enough, and notifications cover nothing', async ({
    page,
  }) => {
    const conclave = new ConclavePage(page);
    for (const size of [
      { width: 390, height: 844 },
      { width: 320, height: 640 },
    ]) {
      await page.setViewportSize(size);
      await conclave.openWithFullLoad(await createShareLink(scenario));
      await conclave.pause();
      await expect(conclave.notices).toContainText('What it is about');
      expect(await findCoveredElements(page)).toEqual([]);
      expect(await findSmallOrOffscreenControls(page, 44)).toEqual([]);
      await conclave.notices.getByRole('button', { name: 'Close' }).tap();
      expect(await findSmallOrOffscreenControls(page, 44)).toEqual([]);
      await expect(conclave.button('Next key event').getByText('Key event')).toBeVisible();
      await expect(conclave.button('Next event').getByText('One event')).toBeVisible();

      // A tap just outside a node's circle must select the node, even though messages pass there.
      const { x, y } = await conclave.getNodeCenter('n1');
      await page.touchscreen.tap(x, y + 25);
      const crash = conclave.toolbar('n1').getByRole('button', { name: 'Crash' });
      await expect(crash.getByText('Crash')).toBeVisible();
      expect(await findSmallOrOffscreenControls(page, 44)).toEqual([]);
      await conclave.toolbar('n1').getByRole('button', { name: 'More' }).tap();
      const menu = page.getByRole('menu', { name: 'n1' });
      await expect(menu.getByRole('menuitem', { name: 'Crash' }).first()).toBeVisible();
      await expect(menu.getByText('Crash', { exact: true })).toBeVisible();
    }
  });
});

test.describe('a tablet in landscape', () => {
  test.use({ viewport: { width: 1024, height: 768 } });

  test('nothing is off the screen or covered', async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open(await createShareLink(scenario));
    await page.keyboard.press('Space');
    await conclave.expectPlaying(false);
    await expect(conclave.notices).toContainText('What it is about');
    expect(await findSmallOrOffscreenControls(page, 24)).toEqual([]);
    expect(await findCoveredElements(page)).toEqual([]);
    await page.keyboard.press('Shift+Digit1');
    await page.keyboard.press('k');
    await page.keyboard.press('Enter');
    await expect(conclave.button('Heal')).toBeEnabled();
    expect(await findSmallOrOffscreenControls(page, 24)).toEqual([]);
    expect(await findCoveredElements(page)).toEqual([]);
  });
});
