/** Tests printing worksheets and exporting question banks from the page. */
import { readFileSync } from 'node:fs';
import AxeBuilder from '@axe-core/playwright';
import { ConclavePage } from '../support/conclavePageObject';
import { dropFile } from '../support/dropFile';
import { expect, FULL, test } from '../support/playwrightFixtures';

const HOMEWORK = 'examples/homework.json';

async function chooseFile(conclave: ConclavePage, button: string, text: string): Promise<void> {
  const chooser = conclave.page.waitForEvent('filechooser');
  await conclave.button(button).click();
  await (
    await chooser
  ).setFiles({ name: 'file.txt', mimeType: 'text/plain', buffer: Buffer.from(text) });
}

async function download(conclave: ConclavePage, button: string): Promise<string> {
  const saved = conclave.page.waitForEvent('download');
  await conclave.button(button).click();
  return readFileSync(await (await saved).path(), 'utf8');
}

test('prints worksheets for a count and for a roster', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  await conclave.chooseFromMenu('Print worksheets');
  await chooseFile(conclave, 'Choose file', readFileSync(HOMEWORK, 'utf8'));
  await conclave.dialog.getByRole('textbox', { name: 'Number of sheets' }).fill('5');
  await expect(conclave.dialog).toContainText('5 sheets are ready');
  await expect(page.locator('.print-sheet .worksheet--sheet')).toHaveCount(5);

  await chooseFile(conclave, 'Use a roster', 'Name,Student ID,Login\nAda Lovelace,1815,ada\n');
  const preview = page.getByRole('region', { name: 'Print preview' });
  await expect(preview).toContainText('Ada Lovelace · ID 1815');
  await conclave.dialog.getByRole('combobox', { name: 'IDs from' }).selectOption('Login');
  await expect(preview).toContainText('Ada Lovelace · ID ada');
  await conclave.dialog.getByRole('combobox', { name: 'Include' }).selectOption('Sheets only');
  await expect(page.locator('.print-sheet')).not.toContainText('Answer key');
  expect(await download(conclave, 'Download HTML')).toContain('Ada Lovelace · ID ada');
});

test('exports the open lesson, and prints it', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  // Homework mode would turn off the palette.
  await dropFile(page, {
    ...(JSON.parse(readFileSync(HOMEWORK, 'utf8')) as object),
    mode: undefined,
  });
  await expect(page.getByText('Homework 1: leader election').first()).toBeVisible();
  const openFromPalette = async (name: string): Promise<void> => {
    await page.keyboard.press('ControlOrMeta+k');
    await conclave.dialog.getByRole('combobox').fill(name);
    await conclave.dialog.getByRole('option', { name }).click();
  };
  await openFromPalette('Export a question bank');
  await expect(conclave.dialog).toContainText('4 questions with 80 variants');
  expect(await download(conclave, 'Download for Moodle')).toContain('<question type="numerical">');
  expect(await download(conclave, 'Download for Canvas')).toMatch(/^PK/);
  await page.keyboard.press('Escape');

  await openFromPalette('Print worksheets');
  const count = conclave.dialog.getByRole('textbox', { name: 'Number of sheets' });
  await count.fill('1001');
  await expect(conclave.dialog).toContainText('from 1 to 1000');
  await count.fill('12');
  await expect(conclave.dialog).toContainText('12 sheets are ready');
  await expect(page.locator('.print-sheet .worksheet--key tbody tr')).toHaveCount(12);
  const { violations } = await new AxeBuilder({ page }).include('.dialog').analyze();
  expect(violations.map(({ id }) => id)).toEqual([]);
});
