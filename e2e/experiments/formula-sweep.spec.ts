/** The algorithm picker, and the plot of measured messages against an algorithm's formulas. */
import { expect, FULL, PAUSED, test } from '../support/playwrightFixtures';
import {
  chooseAlgorithm,
  getAlgorithmPicker,
  getAlgorithmsInGroup,
  getCheckedAlgorithm,
} from '../support/algorithmPicker';
import { findAxeViolations } from '../support/axeChecks';
import { BatchRunDialog } from '../support/batchRunPageObject';
import { ConclavePage } from '../support/conclavePageObject';
import { downloadFile } from '../support/fileTransfer';

// A faster clock would also shorten the time in which typed letters count as one word.
test.use({ ...PAUSED, speedFactor: 1 });

test('picks an algorithm by keyboard, and plots its formulas against n', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  await getAlgorithmPicker(page).press('Enter');
  const bully = getAlgorithmsInGroup(page, 'Five ways to elect a leader').first();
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

  await test.step('another algorithm joins the same chart, which is saved as a slide', async () => {
    await batch.addLine.press('Enter');
    await page.keyboard.type('frank');
    await page.keyboard.press('Enter');
    await conclave.button('Remove Bully: n − 1').press('Enter');
    await batch.nodeCounts.fill('4, 51');
    await expect(batch.nodeCounts).toHaveAccessibleDescription(/from 1 to 50/);
    await batch.nodeCounts.fill('4, 10');
    await expect(batch.row('10 40 40')).toBeVisible();
    await expect(batch.chart).toHaveText(
      /BullyWorst case.*FranklinBest case: 4nif all nodes start.*ELECTION/,
    );
    await expect(batch.chart).not.toContainText('Best case: n − 1');
    expect(await findAxeViolations(page)).toEqual([]);
    expect((await downloadFile(batch.saveSvg)).text).toMatch(
      /^<svg [^>]*width="1920" height="1080".*>Bully<.*>Franklin</s,
    );
    expect((await downloadFile(batch.saveCsv)).text).toMatch(/^best,4n,.*,40,Franklin$/m);
  });
});
