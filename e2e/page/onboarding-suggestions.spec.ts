/**
 * Tests the onboarding suggestions by mouse, keyboard and touch. They appear one at a time and
 * disappear once followed or dismissed. Also tests the fix that is suggested when a run is stuck.
 */
import type { Locator, Page } from 'playwright/test';
import { FirstScreen } from '../support/firstScreenPageObject';
import { getBox } from '../support/geometry';
import { tabTo } from '../support/keyboardFocus';
import { openRun } from '../support/openRun';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { TOUCH_PHONE } from '../support/screens';
import { SharePage } from '../support/sharePageObject';
import { SuggestionsPage } from '../support/suggestionsPageObject';

const SHARE = 'Share this run as a link.';

/** Follows each onboarding suggestion in turn. `press` activates a button by click, key or tap. */
async function followAllSuggestions(
  page: Page,
  press: (button: Locator) => Promise<void>,
): Promise<void> {
  const conclave = await openRun(page);
  const [suggestions, screen] = [new SuggestionsPage(conclave), new FirstScreen(conclave)];
  const first = await conclave.leader();
  await expect(suggestions.all).toHaveCount(0);

  // After a crash, phones would show the Restart button in place of the suggestion.
  await press(screen.partition);
  await expect(conclave.node(first)).toHaveAccessibleName(/claims leadership/);
  // Skip the election, which first-visit.spec.ts plays in full.
  await page.keyboard.press('n');
  const second = await conclave.leader();
  await expect(suggestions.all).toHaveText([`See why ${second} won.`]);
  expect((await getBox(suggestions.seeWhy)).width, 'not squeezed').toBeGreaterThan(110);

  await conclave.play();
  await conclave.expectPlaying(true);
  await press(suggestions.seeWhy);
  await conclave.expectPlaying(false);
  await screen.expectTab('Steps');
  await expect(conclave.caption).toContainText(second);
  await page.keyboard.press('Escape');
  await expect(conclave.details).toHaveCount(0);
  await expect(suggestions.all).toHaveText([SHARE]);

  await press(suggestions.share);
  await expect(new SharePage(conclave).link).toHaveValue(/#s=/);
  await page.keyboard.press('Escape');
  await expect(conclave.dialog).toHaveCount(0);
  await expect(suggestions.all).toHaveCount(0);
}

test('follows all suggestions by mouse', FULL, async ({ page }) => {
  await followAllSuggestions(page, (button) => button.click());
});

test('follows all suggestions by keyboard', FULL, async ({ page }) => {
  await followAllSuggestions(page, async (button) => {
    await tabTo(button);
    await page.keyboard.press('Enter');
  });
});

test.describe('on a phone', () => {
  test.use(TOUCH_PHONE);

  test('follows all suggestions by touch', FULL, async ({ page }) => {
    await followAllSuggestions(page, (button) => button.tap());
  });
});

test(
  'suggestions can be dismissed, and give way to a fix when all nodes are down',
  FULL,
  async ({ page }) => {
    const conclave = await openRun(page);
    const suggestions = new SuggestionsPage(conclave);
    const crashed = await conclave.leader();

    await test.step('dismissing a suggestion shows the next one, and a reload resets them', async () => {
      await page.keyboard.press('c');
      await page.keyboard.press('n');
      await expect(suggestions.seeWhy).toBeVisible();
      await suggestions.dismiss.click();
      await expect(suggestions.all).toHaveText([SHARE]);
      await suggestions.dismiss.click();
      await expect(suggestions.all).toHaveCount(0);
      await conclave.waitForUrlPosition();
      await page.reload();
      await expect(suggestions.seeWhy).toBeVisible();
    });

    await test.step('a button restarts a node', async () => {
      for (const digit of ['1', '2', '3', '4', '5'].filter((one) => `n${one}` !== crashed)) {
        await page.keyboard.press(digit);
        await page.keyboard.press('c');
      }
      await expect(conclave.caption).toContainText('All nodes are down');
      await suggestions.restartNode.click();
      await expect(conclave.caption).not.toContainText('All nodes are down');
    });
  },
);
