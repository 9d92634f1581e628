/** Makes browser storage fail, and observes the prompt that protects unsaved work. */
import type { Page } from 'playwright/test';

/** Fills local storage to its real quota. */
export async function fillStorage(page: Page): Promise<void> {
  await page.evaluate(() => {
    for (let size = 1 << 22; size >= 1; size >>= 1) {
      try {
        localStorage.setItem(`${size}`, 'x'.repeat(size));
      } catch {
        // This size no longer fits, but a smaller one may.
      }
    }
  });
}

/** From the next page load on, any access to storage throws, as on a site that is denied cookies. */
export async function blockStorage(page: Page): Promise<void> {
  await page.addInitScript(() => {
    for (const name of ['localStorage', 'sessionStorage']) {
      Object.defineProperty(window, name, {
        get() {
          throw new DOMException('Access is denied.', 'SecurityError');
        },
      });
    }
  });
}

/** Makes the page look as it would in another person's browser, from its next load on. */
export const clearStorage = (page: Page): Promise<void> =>
  page.evaluate(() => localStorage.clear());

/** Reloads the page, and returns whether the browser asked first. */
export async function reloadWithPrompt(page: Page): Promise<boolean> {
  let didAsk = false;
  const accept = (dialog: { type(): string; accept(): Promise<void> }): void => {
    didAsk = dialog.type() === 'beforeunload';
    void dialog.accept();
  };
  // Browsers ask only on a page that the user has interacted with.
  await page.keyboard.press('F9');
  page.on('dialog', accept);
  await page.reload();
  page.off('dialog', accept);
  return didAsk;
}
