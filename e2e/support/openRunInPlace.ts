/** Opens runs without loading the page again, which is several times faster. */
import type { Page } from 'playwright/test';
import type { ConclavePage } from './conclavePageObject';
import { waitForPaint } from './geometry';
import { expect } from './playwrightFixtures';
import type { RunMomentWithShareLink } from './runMomentShareLinks';

/** Changes the URL's fragment, as pasting a link into the address bar does. */
export function setUrlFragment(page: Page, fragment: string): Promise<void> {
  return page.evaluate((hash) => void (window.location.hash = hash), fragment);
}

export async function closeNotices({ notices }: ConclavePage): Promise<void> {
  // Close them all in one task, because a notification can time out while a click waits for it.
  await notices
    .getByRole('button', { name: 'Close' })
    .evaluateAll((all: HTMLElement[]) => all.forEach((button) => button.click()));
  await expect(notices.getByRole('button', { name: 'Close' })).toHaveCount(0);
}

/**
 * Opens a run at a moment, and closes the notification that confirms the link. Loads the app only
 * if the page is still blank. The page must not be at this moment already.
 */
export async function openMoment(
  conclave: ConclavePage,
  { fragment, event, us }: RunMomentWithShareLink,
): Promise<void> {
  const { page } = conclave;
  if (page.url() === 'about:blank') await conclave.open(fragment);
  else {
    await closeNotices(conclave);
    await setUrlFragment(page, fragment);
  }
  await expect(conclave.notices).toContainText(`up to event ${event}.`);
  await conclave.expectMs(us);
  await closeNotices(conclave);
  await waitForPaint(page);
}
