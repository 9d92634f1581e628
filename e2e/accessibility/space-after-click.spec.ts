/** Tests that Space pauses after a click on a button, and presses a button reached by keyboard. */
import type { Locator } from 'playwright/test';
import type { Scenario } from '../../src/scenario/types';
import { ConclavePage } from '../support/conclavePageObject';
import { FirstScreen } from '../support/firstScreenPageObject';
import { PlaybackControls } from '../support/playbackPageObject';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { PresentationPage } from '../support/presentationPageObject';
import { createShareLink } from '../support/runMomentShareLinks';

const LED: Scenario = { v: 2, algorithm: 'raft', nodes: 5, initial: { leader: 'n1' } };

async function tabAwayAndBack(button: Locator): Promise<void> {
  await button.page().keyboard.press('Shift+Tab');
  await button.page().keyboard.press('Tab');
  await expect(button).toBeFocused();
}

test(
  'Space pauses after a click, and presses a button reached with Tab',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open(await createShareLink(LED));
    await conclave.expectPlaying(true);
    await new FirstScreen(conclave).crashLeader.click();
    await conclave.expectCrashed('n1');
    await page.keyboard.press('Space');
    await conclave.expectPlaying(false);

    // This button opens a menu, and handles Space itself.
    await conclave.speed.click();
    await conclave.menuItem('Slower').click();
    await expect(conclave.speed).toBeFocused();
    await page.keyboard.press('Space');
    await conclave.expectPlaying(true);
    await conclave.pause();

    const { nextStep } = new PlaybackControls(conclave);
    await nextStep.click();
    await tabAwayAndBack(nextStep);
    const event = await conclave.event();
    await page.keyboard.press('Space');
    await expect.poll(() => conclave.event()).toBeGreaterThan(event);
    await conclave.expectPlaying(false);
  },
);

test('Space pauses after a click while presenting', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  const presentation = new PresentationPage(conclave);
  await conclave.open(await createShareLink(LED));
  await conclave.expectPlaying(true);
  await presentation.enter();
  await presentation.crashLeader.click();
  await conclave.expectCrashed('n1');
  await conclave.expectPlaying(false);
  await conclave.play();
  // Space must not press the clicked button again.
  await presentation.crashLeader.focus();
  await page.keyboard.press('Space');
  await conclave.expectPlaying(false);
  await expect.poll(() => conclave.getUserCommands()).toHaveLength(1);
});

test('Space plays after a click in the embedded view', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await page.goto(`./embed.html${await createShareLink(LED)}`);
  await conclave.button('Next step').click();
  await conclave.expectPlaying(false);
  await page.keyboard.press('Space');
  await conclave.expectPlaying(true);
});
