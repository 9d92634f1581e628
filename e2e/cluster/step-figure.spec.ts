/** Tests that the page draws a resting step as a figure, whose messages can be picked and changed. */
import type { Locator } from 'playwright/test';
import { ConclavePage } from '../support/conclavePageObject';
import { pressRepeatedly } from '../support/gestures';
import { expect, FULL, PAUSED, test } from '../support/playwrightFixtures';

test.use({ ...PAUSED, serviceWorkers: 'block' });

const getLabels = ({ stage }: ConclavePage): Locator => stage.locator('.fig-label');

/** Rests on "n1 gets an OK and waits". */
async function stepToFirstOk(conclave: ConclavePage): Promise<void> {
  await conclave.open('#scenario=bully/lowest-notices');
  await conclave.page.keyboard.press('Home');
  await pressRepeatedly(conclave.page, 'ArrowRight', 5);
  await expect(conclave.caption).toContainText('n1 receives OK from n3');
}

test(
  'a step is a figure, and a delivered message can be dropped from it',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    const labels = getLabels(conclave);
    await stepToFirstOk(conclave);
    await expect(labels).toHaveText(['OK']);
    await expect(page.getByRole('list', { name: 'This step' })).toHaveText(
      'OK from n3 to n1, delivered',
    );
    await expect(page.getByRole('list', { name: 'Legend', exact: true })).toContainText(
      'delivered',
    );

    await labels.click({ force: true });
    await expect(conclave.stage.locator('.fig-arrow.is-picked')).toHaveCount(1);
    await page.getByRole('region', { name: /n3>n1/ }).getByRole('button', { name: 'Drop' }).click();
    await expect(conclave.stage.locator('.fig-arrow')).toHaveClass([/fig--lost/]);

    await conclave.button('Play').click();
    await expect(conclave.stage.locator('.step-figure')).toHaveCount(0);
  },
);

test('Quiz me draws the message of a question, and then the answer', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open('#scenario=bully/lowest-notices');
  await page.keyboard.press('Home');
  await pressRepeatedly(page, 'ArrowRight', 3);
  await expect(getLabels(conclave)).toHaveText(['ELECTION × 4']);
  await page.keyboard.press('q');
  await expect(getLabels(conclave)).toHaveText(['ELECTION']);
  await expect(conclave.stage.locator('.fig-arrow')).toHaveClass([/fig--flying is-picked/]);
  await page.getByRole('button', { name: 'Skip and show me' }).click();
  await expect(getLabels(conclave).filter({ hasText: 'OK' })).toHaveCount(1);
});

test.describe(() => {
  test.use({
    tolerated: [/Failed to load resource|Failed to fetch .*figureModules/],
  });

  test('a step is a frame if the code for figures cannot be loaded', FULL, async ({ page }) => {
    const conclave = new ConclavePage(page);
    await page.route(/figureModules/, (route) => route.abort());
    // Online, the page would take the missing code for a new deployment, and reload.
    await page.addInitScript(() => Object.defineProperty(navigator, 'onLine', { value: false }));
    await stepToFirstOk(conclave);
    await expect(conclave.node('n1')).toHaveAccessibleName(/waiting/i);
    await expect(conclave.stage.locator('[data-mark=pill]:visible').first()).toBeVisible();
    await expect(getLabels(conclave)).toHaveCount(0);
  });
});
