/**
 * Tests the onboarding suggestions by mouse, keyboard and touch. They appear one at a time and
 * disappear once followed or dismissed. Also tests the fix that is suggested when a run is stuck.
 */
import type { Page } from 'playwright/test';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { ConclavePage } from '../support/conclavePageObject';

const SEE_WHY = /^See why n\d won\.$/;

async function getVisibleSuggestions(page: Page): Promise<readonly string[]> {
  const all = page.getByRole('button', {
    name: /^(Continue lesson|See why|Share this run)/,
  });
  return all.allTextContents();
}

/** Follows each onboarding suggestion in turn. `press` activates a button by click, key or tap. */
async function followAllSuggestions(
  page: Page,
  press: (name: RegExp) => Promise<void>,
): Promise<void> {
  const conclave = new ConclavePage(page);
  await conclave.open();
  const first = await conclave.leader();
  expect(await getVisibleSuggestions(page)).toEqual([]);

  // Use a partition rather than a crash. After a crash, phones show the Restart button in place of
  // the suggestion.
  await press(/^Partition$/);
  await expect(conclave.node(first)).toHaveAccessibleName(/claims leadership/);
  // The "See why" suggestion appears only after playback has elected a new leader.
  await expect(page.getByRole('button', { name: SEE_WHY })).toBeVisible({ timeout: 20_000 });
  const second = await conclave.leader();
  expect(await getVisibleSuggestions(page)).toEqual([`See why ${second} won.`]);

  await press(SEE_WHY);
  await conclave.expectPlaying(false);
  await expect(conclave.details).toBeVisible();
  await expect(page.getByRole('tab', { name: 'Why', selected: true })).toBeVisible();
  await expect(conclave.caption).toContainText(second);
  await page.keyboard.press('Escape');
  await expect(conclave.details).toHaveCount(0);
  expect(await getVisibleSuggestions(page)).toEqual(['Share this run as a link.']);

  await press(/^Share this run as a link\.$/);
  await expect(conclave.dialog.getByRole('textbox', { name: 'Link' })).toHaveValue(/#s=/);
  await page.keyboard.press('Escape');
  expect(await getVisibleSuggestions(page)).toEqual([]);
}

// Allow extra time, because each test plays a whole election at Auto speed.
test.describe.configure({ timeout: 90_000 });

test('follows all suggestions by mouse', FULL, async ({ page }) => {
  await followAllSuggestions(page, (name) => page.getByRole('button', { name }).first().click());
});

test('follows all suggestions by keyboard', FULL, async ({ page }) => {
  await followAllSuggestions(page, async (name) => {
    const button = page.getByRole('button', { name }).first();
    for (let presses = 0; presses < 80; presses += 1) {
      if (await button.evaluate((element) => element === document.activeElement)) break;
      await page.keyboard.press('Tab');
    }
    await expect(button).toBeFocused();
    await page.keyboard.press('Enter');
  });
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('follows all suggestions by touch', FULL, async ({ page }) => {
    await followAllSuggestions(page, (name) => page.getByRole('button', { name }).first().tap());
  });
});

test(
  'dismissing a suggestion shows the next one, and a reload resets them',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open();
    await page.keyboard.press('c');
    await page.keyboard.press('n');
    await expect(page.getByRole('button', { name: SEE_WHY })).toBeVisible();
    await conclave.button('Not now').click();
    expect(await getVisibleSuggestions(page)).toEqual(['Share this run as a link.']);
    await conclave.button('Not now').click();
    expect(await getVisibleSuggestions(page)).toEqual([]);
    await conclave.waitForUrlPosition();
    await page.reload();
    await expect(page.getByRole('button', { name: SEE_WHY })).toBeVisible();
  },
);

test(
  'when all nodes are down, the caption says so and a button restarts one',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open();
    await conclave.pause();
    for (const digit of ['1', '2', '3', '4', '5']) {
      await page.keyboard.press(digit);
      await page.keyboard.press('c');
    }
    await expect(conclave.caption).toContainText('All nodes are down');
    const restartButton = page.getByRole('button', { name: /^Restart n\d$/ });
    await restartButton.click();
    await expect(conclave.caption).not.toContainText('All nodes are down');
  },
);
