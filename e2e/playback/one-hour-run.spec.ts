/** Tests a one-hour run: progress while simulating, seeking and memory use. */
import { ConclavePage } from '../support/conclavePageObject';
import {
  measureHeapMb,
  HOUR_MS,
  createOneHourRunLink,
  timeLeaderBarSeeks,
  seekToEndOfHour,
} from '../support/oneHourRunHelpers';
import { expect, FULL, test } from '../support/playwrightFixtures';

test(
  'simulates and seeks through one hour of five nodes within the heap budget',
  FULL,
  async ({ page }) => {
    test.setTimeout(240_000);
    const conclave = new ConclavePage(page);
    await conclave.open(await createOneHourRunLink());
    await conclave.pause();
    const computing = page.getByText(/^Simulating: \d+%$/);
    const progressShown = computing.waitFor({ timeout: 60_000 });
    await seekToEndOfHour(conclave);
    await progressShown;
    await expect(computing).toHaveCount(0);
    await expect(conclave.caption).toContainText('The scenario has ended.');
    expect(Number(await conclave.leaderBar.getAttribute('aria-valuemax'))).toBeGreaterThan(HOUR_MS);

    await timeLeaderBarSeeks(conclave, [0.31, 0.02, 0.77, 0.5, 0.85]);
    await expect(conclave.leaderBar).toHaveAttribute('aria-valuetext', /n\d is the leader$/);
    expect((await measureHeapMb(page)).all).toBeLessThanOrEqual(200);
  },
);

test('another control cancels a long seek', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open(await createOneHourRunLink());
  await conclave.pause();
  await conclave.leaderBar.focus();
  await page.keyboard.press('End');
  const at = await conclave.ms();
  await page.keyboard.press('End');
  await expect(page.getByText(/^Simulating: \d+%$/)).toBeVisible();
  await conclave.button('Previous event').click();
  await expect(page.getByText(/^Simulating: \d+%$/)).toHaveCount(0);
  expect(await conclave.ms()).toBeLessThanOrEqual(at);
});
