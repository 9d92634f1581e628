/** Tests the focused lesson layout, and the pauses that give time to read a caption. */
import type { Page } from 'playwright/test';
import { getReadingTimeMs } from '../../src/narration/captionReadingTime';
import { getAlgorithmPicker } from '../support/algorithmPicker';
import { ConclavePage } from '../support/conclavePageObject';
import { dropFile } from '../support/dropFile';
import { expect, FULL, test } from '../support/playwrightFixtures';

const PARTITION = {
  v: 2,
  algorithm: 'bully',
  nodes: 5,
  seed: '1',
  initial: { leader: 'n5' },
  commands: [{ atMs: 100, do: 'partition', groups: [['n1', 'n2'], ['rest']] }],
};

const LESSON = {
  v: 1,
  title: 'Partitions',
  scenes: [
    { title: 'Watch', scenario: PARTITION, from: { atMs: 90 }, until: { atMs: 900 }, say: 'Look.' },
    {
      title: 'Try it',
      scenario: PARTITION,
      from: { atMs: 50 },
      task: { text: 'Crash a node.', goal: { when: 'crashes' } },
    },
  ],
};

/**
 * Returns how long playback pauses and which caption is shown meanwhile. The duration is measured
 * with the page's animation frame timestamps.
 */
function measureWait(page: Page): Promise<{ ms: number; caption: string }> {
  return page.evaluate(async () => {
    const nextFrame = (): Promise<number> => new Promise(requestAnimationFrame);
    const read = (selector: string): string => document.querySelector(selector)?.textContent ?? '';
    let startMs = await nextFrame();
    while (document.querySelector('.caption__wait') === null) startMs = await nextFrame();
    const clock = read('[data-clock]');
    const caption = read('[data-caption]').slice(read('.caption__when').length);
    let endMs = startMs;
    while (read('[data-clock]') === clock) endMs = await nextFrame();
    return { ms: endMs - startMs, caption };
  });
}

test(
  'a scene shows only the controls it needs, and waits while its caption is read',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open();
    await dropFile(page, LESSON);
    const lesson = page.getByRole('complementary', { name: 'Lesson' });
    const algorithm = getAlgorithmPicker(page);
    await expect(lesson).toContainText('Look.');
    await expect(algorithm).toBeHidden();
    await expect(conclave.button('Crash leader')).toBeHidden();

    await conclave.button('Explore this run').click();
    await expect(algorithm).toBeVisible();
    await expect(conclave.button('Crash leader')).toBeVisible();
    await expect(conclave.button('Back to the lesson')).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(algorithm).toBeHidden();
    await expect(conclave.button('Play')).toBeFocused();

    const [wait] = await Promise.all([measureWait(page), page.keyboard.press('Enter')]);
    expect(wait.caption).toMatch(/partition/);
    // Allow some slack, because the measurement can start up to one frame after the pause begins.
    expect(wait.ms).toBeGreaterThan(0.8 * getReadingTimeMs(wait.caption));

    await lesson.getByRole('button', { name: 'Next' }).click();
    await expect(algorithm).toBeHidden();
    await expect(conclave.button('Play')).toBeVisible();
    await conclave.button('Crash leader').click();
    await expect(lesson).toContainText('Done.');
  },
);

test(
  'a built-in task asks for a name only when the answer is submitted',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await page.addInitScript(() => {
      const progress = [{ id: 'course/1-start-here', at: 4, of: 20 }];
      localStorage.setItem('conclave.lessons', JSON.stringify(progress));
    });
    await conclave.open();
    await conclave.button('Learn').click();
    await conclave.dialog.getByRole('button', { name: /^Start here.*scene 5 of/ }).click();
    const lesson = page.getByRole('complementary', { name: 'Lesson' });
    await expect(lesson).toContainText('Select n2 and choose Crash.');
    await conclave.button('Crash leader').click();
    await expect(lesson).toContainText('Done.', { timeout: 20_000 });
    const name = lesson.getByRole('textbox', { name: 'Your name (optional)' });
    await expect(name).toHaveCount(0);
    await conclave.button('Submit my answer').click();
    await expect(name).toBeVisible();
  },
);

test('playback says so when it pauses at a highlight', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  const point = { when: 'crashes', say: 'The leader is gone.' };
  await dropFile(page, { ...PARTITION, commands: [{ atMs: 100, do: 'crash', node: 'n5' }], point });
  await expect(conclave.notices).toContainText('Paused at this scenario’s highlight.');
  await conclave.expectPlaying(false);
  await conclave.button('Continue').click();
  await conclave.expectPlaying(true);
  await expect(conclave.notices).not.toContainText('highlight');
});

test(
  'answering on a phone keeps the header in place and says that the answer follows',
  FULL,
  async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    const conclave = new ConclavePage(page);
    await conclave.open();
    await conclave.button('Learn').click();
    await conclave.dialog
      .getByRole('button', { name: /^The Bully algorithm/ })
      .first()
      .click();
    const lesson = page.getByRole('complementary', { name: 'Lesson' });
    const option = lesson.getByRole('button', { name: /^n4, because/ });
    await expect(option).toBeVisible();
    await expect(conclave.button('Retry')).toHaveCount(0);
    const close = lesson.getByRole('button', { name: 'Exit the lesson' });
    const before = await close.boundingBox();
    await option.click();
    await expect(lesson.getByText('The answer follows.')).toBeInViewport();
    await expect(conclave.button('Retry')).toBeVisible();
    expect(await close.boundingBox()).toEqual(before);
    await conclave.button('Jump to the result').click();
    await expect(lesson.getByRole('status').first()).toContainText(/correct/i);
  },
);
