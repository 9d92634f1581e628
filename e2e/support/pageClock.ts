/**
 * Controls the page's clock, so that tests of timing need not wait in real time. A test must use
 * `isolatedContext`, and call `page.clock.install()` before it opens the page.
 */
import type { Locator, Page } from 'playwright/test';
import { expect } from './playwrightFixtures';

const STEP_MS = 250;

/** From now on, time passes only in `page.clock.runFor`, however busy the machine is. */
export async function stopClock(page: Page): Promise<void> {
  // The time must still be in the future when the call arrives.
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 60_000);
}

/** Runs the clock until the element contains the text, and fails if that takes over `limitMs`. */
export async function runClockUntilText(
  element: Locator,
  text: string,
  limitMs: number,
): Promise<void> {
  for (let ms = 0; ms < limitMs; ms += STEP_MS) {
    if ((await element.textContent())?.includes(text)) return;
    await element.page().clock.runFor(STEP_MS);
  }
  await expect(element).toContainText(text);
}
