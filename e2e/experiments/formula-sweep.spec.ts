/** The algorithm picker, and the plot of measured messages against an algorithm's formulas. */
import { readFileSync } from 'node:fs';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { chooseAlgorithm, getAlgorithmPicker } from '../support/algorithmPicker';
import { ConclavePage } from '../support/conclavePageObject';

test('picks an algorithm by keyboard, and plots its formulas against n', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  await getAlgorithmPicker(page).press('Enter');
  const bully = page.getByRole('group', { name: 'Classic' }).getByRole('menuitemradio').first();
  await expect(bully).toHaveAccessibleName('Bully');
  await expect(bully).toHaveAccessibleDescription(/highest live ID/);
  await expect(page.getByRole('menuitemradio', { checked: true })).toHaveAccessibleName('Raft');
  await page.keyboard.type('ech');
  await page.keyboard.press('Enter');
  await expect(getAlgorithmPicker(page)).toContainText('Echo');
  await expect(getAlgorithmPicker(page)).toBeFocused();

  await chooseAlgorithm(page, 'Bully');
  await expect(getAlgorithmPicker(page)).toContainText('Bully');
  await conclave.details.getByText(/^Formulas for/).click();
  await conclave.button('Plot against n').click();
  const { dialog } = conclave;
  await expect(dialog.getByRole('img')).toContainText('Worst case: n² − n − 1');
  await dialog.getByText('Show the numbers').click();
  await expect(dialog.getByRole('row', { name: '25 599 599' })).toBeVisible();
  const download = page.waitForEvent('download');
  await conclave.button('Save chart as SVG').click();
  const svg = readFileSync(await (await download).path(), 'utf8');
  expect(svg.match(/<text.*?<\/text>/g)?.join()).toContain('>Best case: n &#8722; 1<');
});
