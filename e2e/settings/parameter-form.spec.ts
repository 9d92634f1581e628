/** Tests the parameter form: applying changes live or with a restart, validation and undo. */
import type { Page } from 'playwright/test';
import { algorithmRegistry } from '../../src/algorithms/registry';
import { chooseAlgorithm } from '../support/algorithmPicker';
import { ConclavePage } from '../support/conclavePageObject';
import { findMomentInClusterState } from '../support/findMomentInClusterState';
import { expect, FULL, test } from '../support/playwrightFixtures';

async function openSettings(
  page: Page,
  state: 'rest' | 'election' = 'rest',
): Promise<ConclavePage> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState(state, 'raft', 5)).fragment);
  await conclave.button('Settings').click();
  await expect(conclave.dialog.getByRole('textbox', { name: 'Heartbeat interval' })).toBeVisible();
  return conclave;
}

test('a live parameter applies at the playhead and can be undone', async ({ page }) => {
  const conclave = await openSettings(page);
  const { dialog } = conclave;
  const at = await conclave.ms();
  const heartbeat = dialog.getByRole('textbox', { name: 'Heartbeat interval' });
  await expect(heartbeat).toHaveValue('50');
  await expect(heartbeat).toHaveAccessibleDescription(/Default: 50 ms.*Source: Raft section 5\.2/s);
  const key = dialog.getByText('heartbeatMs', { exact: true });
  await expect(key).toBeHidden();
  await conclave.button('About Heartbeat interval').click();
  await expect(key).toBeVisible();
  await heartbeat.fill('80');
  await dialog.getByRole('textbox', { name: 'Election timeout, maximum' }).fill('400');
  await dialog.getByRole('button', { name: 'Apply', exact: true }).click();
  await expect(dialog).toHaveCount(0);
  const params = { heartbeatMs: 80, electionTimeoutMs: [150, 400] };
  await expect.poll(() => conclave.getUserCommands()).toMatchObject([{ do: 'set', params }]);
  expect(await conclave.ms()).toBe(at);
  await conclave.button('Settings').click();
  await expect(dialog.getByRole('textbox', { name: 'Heartbeat interval' })).toHaveValue('80');
  await page.keyboard.press('Escape');
  await page.keyboard.press('u');
  await expect.poll(() => conclave.getUserCommands()).toMatchObject([]);
});

test('a fixed parameter restarts the run, and undo or Back restores the old run', async ({
  page,
}) => {
  const conclave = await openSettings(page);
  const { dialog } = conclave;
  const params = (): unknown => conclave.getLinkInUrl()?.document['params'];
  await expect(dialog.getByRole('button', { name: 'Apply and restart' })).toBeDisabled();
  const noop = dialog.getByRole('checkbox', { name: 'New leader appends a no-op entry' });
  await expect(noop).toBeHidden();
  await dialog.getByText(/^Advanced/).click();
  await noop.check();
  await expect(dialog.getByRole('button', { name: 'Apply', exact: true })).toHaveCount(0);
  // Enter in a field triggers the primary button.
  await dialog.getByRole('textbox', { name: 'Heartbeat interval' }).press('Enter');
  await expect(dialog).toHaveCount(0);
  await expect.poll(params).toEqual({ noop: true });
  // The advanced settings section starts expanded, because one of its parameters differs from the
  // default.
  await conclave.button('Settings').click();
  await expect(noop).toBeChecked();
  await page.keyboard.press('Escape');
  await page.keyboard.press('u');
  await expect.poll(params).toBeUndefined();
  await page.keyboard.press('Shift+u');
  await expect.poll(params).toEqual({ noop: true });
  await page.goBack();
  await expect.poll(params).toBeUndefined();
});

test('an invalid value shows an error at its field and can be reset', async ({ page }) => {
  const { dialog } = await openSettings(page);
  const heartbeat = dialog.getByRole('textbox', { name: 'Heartbeat interval' });
  await heartbeat.fill('soon');
  await expect(heartbeat).toHaveAttribute('aria-invalid', 'true');
  await expect(heartbeat).toHaveAccessibleDescription(
    /Expected a number of milliseconds, but found "soon"/,
  );
  await heartbeat.fill('1,5');
  await expect(heartbeat).toHaveAccessibleDescription(/“1,5” could mean 1\.5 or 15\./);
  const start = dialog.getByRole('button', { name: 'Apply and restart' });
  await expect(start).toHaveAttribute('aria-description', 'Fix this first: Heartbeat interval');
  await dialog.getByRole('textbox', { name: 'Election timeout, minimum' }).fill('500');
  await expect(dialog.getByText('The range [500, 300] is empty.')).toBeVisible();
  await dialog
    .getByRole('button', { name: /^Reset Heartbeat interval to its default \(50 ms\)/ })
    .click();
  await expect(heartbeat).toHaveValue('50');
  await dialog.getByRole('button', { name: 'Reset all to defaults' }).click();
  await expect(dialog.getByText('No changes yet.')).toBeVisible();
});

for (const { id, name } of algorithmRegistry) {
  test(`${name}: every variant has a form and can be started`, FULL, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    const conclave = new ConclavePage(page);
    await conclave.open();
    await chooseAlgorithm(page, name);
    await expect.poll(() => conclave.getLinkInUrl()?.algorithm).toBe(id);
    const { dialog } = conclave;
    const open = async (): Promise<readonly string[]> => {
      await conclave.button('Settings').click();
      await expect(dialog.getByRole('button', { name: 'Reset all to defaults' })).toBeVisible();
      const variant = dialog.getByRole('combobox', { name: 'Variant' });
      if ((await variant.count()) === 0) return [];
      return variant
        .locator('option')
        .evaluateAll((all) => all.map((one) => one.getAttribute('value') ?? ''));
    };
    const variants = await open();
    await page.keyboard.press('Escape');
    for (const variant of variants.slice(1)) {
      await open();
      await dialog.getByRole('combobox', { name: 'Variant' }).selectOption(variant);
      expect(await dialog.innerText()).not.toMatch(/\b(param|variant)\.\w|undefined|NaN/);
      await dialog.getByRole('button', { name: 'Apply and restart' }).click();
      await expect(dialog).toHaveCount(0);
      await expect.poll(() => conclave.getLinkInUrl()?.document['params']).toEqual({ variant });
    }
  });
}

test('nothing is clipped or too small to tap at 390 px and 320 px', FULL, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
  const { dialog } = conclave;
  for (const width of [390, 320]) {
    await page.setViewportSize({ width, height: 640 });
    await conclave.chooseFromMenu('Settings');
    await expect(dialog.getByRole('textbox', { name: 'Heartbeat interval' })).toBeVisible();
    await dialog.getByText(/^Advanced/).click();
    await conclave.button('About Heartbeat interval').click();
    const problems = await dialog.evaluate((all) =>
      [...all.querySelectorAll('input, select, button, p')].flatMap((one) => {
        const { left, right, height } = one.getBoundingClientRect();
        const small = one.tagName !== 'P' && height < 24;
        return left < 0 || right > innerWidth || small
          ? [`${one.tagName} ${one.getAttribute('aria-label') ?? one.textContent}`]
          : [];
      }),
    );
    expect(problems, `${width}`).toEqual([]);
    await expect(dialog.getByRole('button', { name: 'Apply and restart' })).toBeInViewport();
    await page.keyboard.press('Escape');
  }
});

test('an invalid field gets an outline in forced colors', FULL, async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active' });
  const { dialog } = await openSettings(page);
  const heartbeat = dialog.getByRole('textbox', { name: 'Heartbeat interval' });
  const outline = (): Promise<string> =>
    heartbeat.evaluate((one) => getComputedStyle(one).outlineStyle);
  expect(await outline()).toBe('none');
  await heartbeat.fill('soon');
  await dialog.getByRole('textbox', { name: 'Election timeout, minimum' }).focus();
  expect(await outline()).toBe('solid');
  await expect(heartbeat).toHaveCSS('border-style', 'solid');
});

test(
  'delay fields accept thousands separators and report an ambiguous comma',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open((await findMomentInClusterState('election', 'raft', 5)).fragment);
    await page.keyboard.press('a');
    const longest = conclave.dialog.getByRole('textbox', { name: 'Maximum delay in ms' });
    await longest.fill('1,5');
    await expect(conclave.dialog.getByText('“1,5” could mean 1.5 or 15.')).toBeVisible();
    await longest.fill('1,500');
    await conclave.dialog.getByRole('button', { name: 'Apply', exact: true }).click();
    await expect
      .poll(() => conclave.getUserCommands())
      .toMatchObject([{ network: { delayMs: [5, 1500] } }]);

    await page.keyboard.press('e');
    const delay = page.getByRole('textbox', { name: 'Delay in ms' });
    await delay.fill('1,5');
    await expect(delay).toHaveAccessibleDescription(/“1,5” could mean 1\.5 or 15\./);
    await delay.fill('1,500');
    await page.keyboard.press('Enter');
    await expect
      .poll(() => conclave.getUserCommands().at(-1))
      .toMatchObject({ do: 'delay', byMs: 1500 });
  },
);
