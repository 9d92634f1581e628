/** Helpers for using action menus by mouse and by keyboard. */
import type { Locator, Page } from 'playwright/test';
import type { Conclave } from './conclave';
import { expect } from './test';

/** An exact name, or a pattern for an item whose name contains varying numbers. */
export type Entry = string | RegExp;

function entry(page: Page, name: Entry): Locator {
  return page.getByRole('menuitem', typeof name === 'string' ? { name, exact: true } : { name });
}

/** Clicks each item of `path` in the open menu. */
export async function clickThrough(page: Page, path: readonly Entry[]): Promise<void> {
  for (const name of path) await entry(page, name).click();
  await expect(page.getByRole('menu')).toHaveCount(0);
}

/** Selects each item of `path` in the open menu with the arrow keys and Enter. */
export async function keyThrough(page: Page, path: readonly Entry[]): Promise<void> {
  for (const name of path) {
    const wanted = entry(page, name);
    await expect(wanted).toBeVisible();
    const items = page.getByRole('menuitem');
    await expect(items.first(), 'the menu takes the focus').toBeFocused();
    const count = await items.count();
    for (let presses = 0; presses < count; presses += 1) {
      if (await wanted.evaluate((item) => item === document.activeElement)) break;
      await page.keyboard.press('ArrowDown');
    }
    await expect(wanted).toBeFocused();
    await page.keyboard.press('Enter');
  }
  await expect(page.getByRole('menu')).toHaveCount(0);
}

/** Uses the More button in the node's toolbar. */
export async function moreByMouse(conclave: Conclave, id: string): Promise<void> {
  await conclave.node(id).click();
  await conclave.toolbar(id).getByRole('button', { name: 'More' }).click();
  await expect(conclave.page.getByRole('menu', { name: id, exact: true })).toBeVisible();
}

/** Presses the node's digit and then M. */
export async function moreByKey(conclave: Conclave, id: string): Promise<void> {
  await conclave.page.keyboard.press(id.slice(1));
  await expect(conclave.node(id)).toHaveAttribute('aria-pressed', 'true');
  await conclave.page.keyboard.press('m');
  await expect(conclave.page.getByRole('menu', { name: id, exact: true })).toBeVisible();
}

/** Clicks the link 40% of the way from `from` to `to`. */
export async function linkByMouse(conclave: Conclave, from: string, to: string): Promise<void> {
  const [a, b] = [await conclave.middleOf(from), await conclave.middleOf(to)];
  await conclave.page.mouse.click(a.x + (b.x - a.x) * 0.4, a.y + (b.y - a.y) * 0.4);
  await expect(conclave.page.getByRole('menu', { name: /^Link/ })).toBeVisible();
}

/** Presses the digit of `from` and L, and then selects `to`. */
export async function linkByKey(conclave: Conclave, from: string, to: string): Promise<void> {
  await conclave.page.keyboard.press(from.slice(1));
  await expect(conclave.node(from)).toHaveAttribute('aria-pressed', 'true');
  await conclave.page.keyboard.press('l');
  const wanted = entry(conclave.page, to);
  await expect(wanted).toBeVisible();
  await wanted.press('Enter');
  await expect(conclave.page.getByRole('menu', { name: /^Link/ })).toBeVisible();
}
