/** Tests the drop-down list: its keys, the page's shortcuts around it, and where it opens. */
import { getBox } from '../support/geometry';
import { openRun, RAFT_FAILOVER } from '../support/openRun';
import { NodePanel } from '../support/panelPageObjects';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { PresentationPage } from '../support/presentationPageObject';
import { chooseOption, expectChosenValue, getOpenList } from '../support/select';
import { SettingsDialog } from '../support/settingsPageObject';
import { findFirstMatchingStep } from '../support/shareLinkToMatchingStep';

// A faster clock would also shorten the time in which typed letters count as one word.
test.use({ speedFactor: 1 });

test(
  'a select works by keyboard, and gives the keys back after a choice',
  FULL,
  async ({ page }) => {
    const conclave = await openRun(
      page,
      (await findFirstMatchingStep(RAFT_FAILOVER, (step) => step.event.us > 500_000)).fragment,
    );
    const { node } = await new NodePanel(conclave).open();
    const list = getOpenList(node);
    const event = await conclave.event();

    await test.step('typing picks an option, although N and the digits are shortcuts', async () => {
      await node.focus();
      await page.keyboard.type('n4');
      await expectChosenValue(node, 'n4');
      await page.keyboard.press('ArrowDown');
      await expect(list.getByRole('option', { name: 'n4' })).toBeFocused();
      await page.keyboard.type('n2');
      await page.keyboard.press('Enter');
      await expectChosenValue(node, 'n2');
      await expect(node).toBeFocused();
      expect(await conclave.event()).toBe(event);
    });

    await test.step('shortcuts work after a choice by keyboard or by mouse', async () => {
      await page.keyboard.press('n');
      await expect.poll(() => conclave.event()).toBeGreaterThan(event);
      await expectChosenValue(node, 'n2');
      await chooseOption(node, 'n5');
      await page.keyboard.press('Space');
      await conclave.expectPlaying(true);
      await page.keyboard.press('Space');
      await conclave.expectPlaying(false);
    });

    await test.step('in a dialog, it keeps the focus, and Escape closes only the list', async () => {
      const { initialTimers, dialog } = await new SettingsDialog(conclave).open('Environment');
      await chooseOption(initialTimers, 'random');
      await expect(initialTimers).toBeFocused();
      await page.keyboard.press('Enter');
      await expect(list.getByRole('option', { selected: true })).toBeFocused();
      await page.keyboard.press('Escape');
      await expect(list).toHaveCount(0);
      await expect(initialTimers).toBeFocused();
      await page.keyboard.press('Escape');
      await expect(dialog).toHaveCount(0);
    });

    await test.step('in a zoomed panel, the list opens directly below the button', async () => {
      const presentation = new PresentationPage(conclave);
      await presentation.enter();
      await presentation.choose('Details');
      await expect(conclave.details).toBeVisible();
      await conclave.openPanel('Node');
      const button = await getBox(node);
      await node.click();
      const { x, y } = await getBox(list);
      expect(Math.abs(x - button.x)).toBeLessThan(12);
      expect(Math.abs(y - button.y - button.height)).toBeLessThan(12);
    });
  },
);
