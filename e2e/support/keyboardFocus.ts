/** Moves and reads the keyboard focus. */
import type { Locator, Page } from 'playwright/test';
import { expect } from './playwrightFixtures';

const MAX_TAB_PRESSES = 80;

/** Finds the focused element, if it is inside `scope`. */
export const getFocused = (scope: Locator | Page): Locator => scope.locator(':focus');

/** Finds the elements inside `scope` that were made a stop for the Tab key. */
export const getTabStops = (scope: Locator): Locator => scope.locator('[tabindex="0"]');

/** Presses Tab until one of the elements of `target` has the focus. */
export async function tabTo(target: Locator): Promise<void> {
  await expect(target.first()).toBeVisible();
  const hasFocus = (): Promise<boolean> =>
    target.evaluateAll((all) => all.some((one) => one === document.activeElement));
  for (let presses = 0; !(await hasFocus()); presses++) {
    if (presses === MAX_TAB_PRESSES) throw new Error(`Tab never reaches ${String(target)}`);
    await target.page().keyboard.press('Tab');
  }
}

/** Takes the focus off any control, so that keys act as shortcuts. */
export function clearFocus(page: Page): Promise<void> {
  return page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur());
}
