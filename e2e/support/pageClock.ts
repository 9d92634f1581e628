/**
 * Controls the page's clock, so that tests of timing need not wait in real time. A test must use
 * `isolatedContext`, and call `page.clock.install()` before it opens the page.
 */
import type { Locator, Page } from 'playwright/test';
import { MAX_FRAME_MS } from '../../src/ui/lib/frameLoop';
import { expect } from './playwrightFixtures';

/** From now on, time passes only when the test advances it, however busy the machine is. */
export async function stopClock(page: Page): Promise<void> {
  // The time must still be in the future when the call arrives.
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 60_000);
}

/** Advances the clock in the longest frames that the page accepts, a sixth as many as in `clock.runFor`. */
export async function runClock(page: Page, ms: number): Promise<void> {
  for (let left = ms; left > 0; left -= MAX_FRAME_MS)
    await page.clock.fastForward(Math.min(left, MAX_FRAME_MS));
}

/** Runs the clock until the element contains the text, and fails if that takes over `limitMs`. */
export async function runClockUntilText(
  element: Locator,
  text: string,
  limitMs: number,
): Promise<void> {
  for (let ms = 0; ms < limitMs; ms += 3 * MAX_FRAME_MS) {
    if ((await element.textContent())?.includes(text)) return;
    await runClock(element.page(), 3 * MAX_FRAME_MS);
  }
  await expect(element).toContainText(text);
}
