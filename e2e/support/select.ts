/** Drives the `Select` component. Each function takes the locator of its combobox. */
import type { Locator } from 'playwright/test';
import { expect } from './playwrightFixtures';

/** The list of the select that is open. */
export const getOpenList = (select: Locator): Locator => select.page().locator('.select__list');

/** Runs `action` on the open list, and waits until the list has closed and returned the focus. */
async function useList<T>(select: Locator, action: (list: Locator) => Promise<T>): Promise<T> {
  const list = getOpenList(select);
  await select.click();
  await list.waitFor();
  const result = await action(list);
  await list.waitFor({ state: 'detached' });
  await select.page().evaluate(() => new Promise(requestAnimationFrame));
  return result;
}

/** Chooses the option with this value or label, or the option at this index. */
export function chooseOption(select: Locator, option: string | { index: number }): Promise<void> {
  return useList(select, (list) => {
    if (typeof option !== 'string') return list.getByRole('option').nth(option.index).click();
    const byValue = list.locator(`[data-value=${JSON.stringify(option)}]`);
    return byValue.or(list.getByRole('option', { name: option, exact: true })).click();
  });
}

export function listOptions(select: Locator, part: 'value' | 'label'): Promise<string[]> {
  return useList(select, async (list) => {
    const options = list.getByRole('option');
    const found = await (part === 'label'
      ? options.allTextContents()
      : options.evaluateAll((all) => all.map((option) => option.dataset['value'] ?? '')));
    await select.page().keyboard.press('Escape');
    return found;
  });
}

export function expectChosenValue(select: Locator, value: string): Promise<void> {
  return expect(select).toHaveAttribute('data-value', value);
}
