/** Tests the algorithm menu: its layout, its keys, and the parameters and names of its entries. */
import {
  chooseAlgorithm,
  getAlgorithmPicker,
  getCheckedAlgorithm,
} from '../support/algorithmPicker';
import { expectNoAxeViolations } from '../support/axeChecks';
import { openRun } from '../support/openRun';
import { expect, FULL, PAUSED, test } from '../support/playwrightFixtures';
import { chooseOption } from '../support/select';
import { SettingsDialog } from '../support/settingsPageObject';

test.use(PAUSED);

test(
  'the menu fits a projector, works by keyboard, and writes parameters',
  FULL,
  async ({ page }) => {
    await page.setViewportSize({ width: 1024, height: 768 });
    const conclave = await openRun(page);
    const picker = getAlgorithmPicker(page);
    const getParams = () => conclave.getLinkInUrl()?.document['params'];
    await picker.press('Enter');
    await expect(conclave.menuItem('Write your own')).toBeInViewport({ ratio: 1 });
    await expectNoAxeViolations(page, 'the algorithm menu');
    for (const key of ['ArrowRight', 'ArrowRight', 'ArrowLeft', 'Enter'])
      await page.keyboard.press(key);
    await expect(picker).toHaveText('Algorithm: Ring');
    await expect.poll(getParams).toEqual({ variant: 'highest-id' });

    const settings = new SettingsDialog(conclave);
    await settings.open();
    await chooseOption(settings.variant, 'chang-roberts');
    await settings.applyAndRestart();
    await expect.poll(getParams).toMatchObject({ ackWaitMs: 50, restartMs: 2000 });
    await picker.click();
    await expect(getCheckedAlgorithm(page)).toHaveAccessibleName('Ring: Chang-Roberts');
    await page.keyboard.press('Escape');

    await chooseAlgorithm(page, 'Chubby voting');
    await expect(page).toHaveTitle(/Chubby voting/);
    await expect.poll(getParams).toEqual({ clients: 0 });
    await chooseAlgorithm(page, 'Chubby lock service');
    await expect(page).toHaveTitle(/Chubby lock service/);
    await expect(conclave.node('c1')).toBeVisible();
  },
);
