/** The algorithm picker, and the plot of measured messages against an algorithm's formulas. */
import { expect, FULL, test } from '../support/playwrightFixtures';
import {
  chooseAlgorithm,
  getAlgorithmPicker,
  getAlgorithmsInGroup,
  getCheckedAlgorithm,
} from '../support/algorithmPicker';
import { BatchRunDialog } from '../support/batchRunPageObject';
import { ConclavePage } from '../support/conclavePageObject';
import { downloadFile } from '../support/fileTransfer';

test('picks an algorithm by keyboard, and plots its formulas against n', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  await getAlgorithmPicker(page).press('Enter');
  const bully = getAlgorithmsInGroup(page, 'Classic').first();
  await expect(bully).toHaveAccessibleName('Bully');
  await expect(bully).toHaveAccessibleDescription(/highest live ID/);
  await expect(getCheckedAlgorithm(page)).toHaveAccessibleName('Raft');
  await page.keyboard.type('ech');
  await page.keyboard.press('Enter');
  await expect(getAlgorithmPicker(page)).toContainText('Echo');
  await expect(getAlgorithmPicker(page)).toBeFocused();

  await chooseAlgorithm(page, 'Bully');
  await expect(getAlgorithmPicker(page)).toContainText('Bully');
  const batch = new BatchRunDialog(conclave);
  await batch.openFormulaPlot();
  await expect(batch.chart).toContainText('Worst case: n² − n − 1');
  await batch.showNumbers.click();
  await expect(batch.row('25 599 599')).toBeVisible();
  const svg = (await downloadFile(batch.saveSvg)).text;
  expect(svg.match(/<text.*?<\/text>/g)?.join()).toContain('>Best case: n &#8722; 1<');
});
