/** Tests a one-hour run: progress while simulating, seeking and memory use. */
import { Conclave } from './support/conclave';
import { heapMb, HOUR_MS, hourLink, seekTo, toTheEnd } from './support/hour';
import { expect, SLOW, test } from './support/test';

test(
  "simulates and seeks through one hour of five nodes within the heap budget",
  SLOW,
  async ({ page }) => {
    test.setTimeout(240_000);
    const conclave = new Conclave(page);
    await conclave.open(await hourLink());
    await conclave.pause();
    const computing = page.getByText(/^Simulating: \d+%$/);
    const seen = computing.waitFor({ timeout: 60_000 });
    await toTheEnd(conclave);
    await seen;
    await expect(computing).toHaveCount(0);
    await expect(conclave.caption).toContainText('The scenario has ended.');
    expect(Number(await conclave.strip.getAttribute('aria-valuemax'))).toBeGreaterThan(HOUR_MS);

    await seekTo(conclave, [0.31, 0.02, 0.77, 0.5, 0.85]);
    await expect(conclave.strip).toHaveAttribute('aria-valuetext', /n\d is the leader$/);
    expect((await heapMb(page)).all).toBeLessThanOrEqual(200);
  },
);

test("another control cancels a long seek", async ({ page }) => {
  const conclave = new Conclave(page);
  await conclave.open(await hourLink());
  await conclave.pause();
  await conclave.strip.focus();
  await page.keyboard.press('End');
  const at = await conclave.ms();
  await page.keyboard.press('End');
  await expect(page.getByText(/^Simulating: \d+%$/)).toBeVisible();
  await conclave.button('Previous event').click();
  await expect(page.getByText(/^Simulating: \d+%$/)).toHaveCount(0);
  expect(await conclave.ms()).toBeLessThanOrEqual(at);
});
