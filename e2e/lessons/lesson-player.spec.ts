/**
 * Tests taking a lesson by keyboard and by touch. Questions come before playback, playback stops at
 * the end of each lesson step, and the user's previous run is restored afterward.
 */
import type { Page } from 'playwright/test';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { ConclavePage } from '../support/conclavePageObject';
import { dropFile } from '../support/dropFile';

/** A high speed keeps the test short. */
const show = { pace: 1000 };

const LESSON = {
  v: 1,
  title: 'Who may lead?',
  scenes: [
    {
      title: 'Cut three from two',
      scenario: 'raft/old-leader',
      from: { atMs: 350 },
      until: { when: 'seated' },
      show,
      say: 'The network tears, and {{oldLeader}} is on the smaller side.',
      ask: {
        text: 'Which side can have a **new** leader?',
        options: [
          {
            text: 'The side with three',
            right: { when: 'seated', node: ['n3', 'n4', 'n5'] },
            because: '{{leader}} got a majority.',
          },
          {
            text: 'The side with two',
            right: { when: 'seated', node: ['n1', 'n2'] },
            because: 'Two of five is too few.',
            see: 'Your turn',
          },
        ],
      },
    },
    {
      title: 'Your turn',
      part: 'Mouse and touch',
      scenario: { v: 2, algorithm: 'bully', nodes: 5, seed: '1' },
      from: { when: 'seated' },
      show,
      task: {
        text: 'Make two servers lead at once.',
        goal: { when: 'rivals', forMs: 500 },
        atMost: 1,
        hint: 'Cut them apart.',
        done: 'For {{splitBrainMs}} there were two.',
      },
    },
  ],
  end: 'Take this along:\n**Votes** decide.',
};

async function openFile(page: Page, document: unknown): Promise<void> {
  const buffer = Buffer.from(JSON.stringify(document));
  await page
    .locator('input[type=file]')
    .setInputFiles({ name: 'lesson.json', mimeType: 'application/json', buffer });
}

test("answers a question, solves a task and returns to the user's run by keyboard", async ({
  page,
}) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  const crashed = await conclave.leader();
  const expectOwnRun = (): Promise<void> =>
    expect(conclave.node(crashed)).toHaveAccessibleName(`${crashed}: crashed`);
  await page.keyboard.press('c');
  await dropFile(page, { ...LESSON, scenes: [{ ...LESSON.scenes[0], until: { when: 'never' } }] });
  await expect(page.getByRole('alert')).toContainText('scenes[0].until');
  await conclave.button('Keep my work').click();
  await expectOwnRun();

  await page.keyboard.press('s');
  await openFile(page, LESSON);
  const lesson = page.getByRole('complementary', { name: 'Lesson' });
  await expect(lesson).toContainText('n1 is on the smaller side');
  await expect(lesson.getByRole('button', { name: 'The side with three' })).toBeFocused();
  await conclave.expectMs(350_000);
  // The run cannot advance until the question is answered.
  for (const key of ['.', 'n', 'Shift+ArrowRight']) await page.keyboard.press(key);
  await conclave.expectMs(350_000);
  await page.keyboard.press('2');
  await expect(lesson).toContainText('Incorrect.', { timeout: 20_000 });
  await expect(lesson).toContainText('Your answer: The side with two');
  await expect(lesson).toContainText('Correct answer: The side with three');
  await expect(lesson).toContainText('n5 got a majority.');
  await expect(conclave.button('Next')).toBeFocused();
  const end = await conclave.ms();
  // Use a CSS selector, because this lesson step hides the playback controls that contain the event
  // counter.
  const counter = page.locator('.transport__event');
  const event = await counter.textContent();
  for (const key of ['.', 'n', 'End', 'End']) await page.keyboard.press(key);
  expect(await conclave.ms(), 'nothing after the scene is shown').toBe(end);
  await expect(counter).toHaveText(event ?? '');

  await page.keyboard.press('Enter');
  await expect(lesson).toContainText('Mouse and touch');
  await expect(lesson).toContainText('Actions used: 0 of 1');
  for (const key of ['Shift+Digit1', 'Shift+Digit2', 'k', 'Enter']) await page.keyboard.press(key);
  await expect(lesson).toContainText('Actions used: 1 of 1');
  // Playback resumes automatically after the action.
  await expect(lesson).toContainText('Done.', { timeout: 20_000 });
  await expect(lesson).toContainText('For 500 ms there were two.');
  await expect(conclave.leaders).toHaveCount(2);
  await page.keyboard.press('Enter');
  await expect(lesson).toContainText('Votes decide.');
  await expect(lesson).toContainText('Correct on the first try: 0 of 1.');
  await expect(lesson.getByRole('button', { name: 'Cut three from two' })).toBeVisible();
  await expect(conclave.button('Back to my run')).toBeFocused();
  await page.keyboard.press('Enter');
  await expectOwnRun();
  await page.keyboard.press('u');
  await conclave.expectLeader(crashed);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 320, height: 640 }, hasTouch: true, isMobile: true });

  test(
    'the lesson sheet leaves the cluster visible, and links back to the question',
    FULL,
    async ({ page }) => {
      const conclave = new ConclavePage(page);
      await conclave.open();
      await conclave.chooseFromMenu('Share');
      await openFile(page, LESSON);
      const lesson = page.getByRole('complementary', { name: 'Lesson' });
      const wrong = lesson.getByRole('button', { name: 'The side with two' });
      await expect(wrong).toBeInViewport({ ratio: 1 });
      const top = (await lesson.boundingBox())?.y ?? 0;
      const stage = await conclave.stage.boundingBox();
      expect(stage?.height).toBeGreaterThanOrEqual(200);
      expect((stage?.y ?? 999) + (stage?.height ?? 0)).toBeLessThanOrEqual(top);
      await wrong.tap();
      await lesson.getByRole('button', { name: /^See why/ }).tap({ timeout: 20_000 });
      await expect(lesson).toContainText('Make two servers lead at once.');
      await lesson.getByRole('button', { name: 'Back to the question' }).tap();
      await lesson.getByRole('button', { name: 'The side with three' }).tap();
      await expect(lesson).toContainText('Correct.', { timeout: 20_000 });
      await lesson.getByRole('button', { name: /^Exit the lesson/ }).tap();
      await expect(lesson).toHaveCount(0);
      await conclave.expectLeader('n5');
      await page.reload();
      await expect(conclave.nodes, 'what was remembered is read').toHaveCount(5);
    },
  );
});

test('offers to continue an unfinished built-in lesson', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  await conclave.chooseFromMenu('Start or continue the course');
  const lesson = page.getByRole('complementary', { name: 'Lesson' });
  await lesson.getByRole('button', { name: 'Skip' }).click();
  await expect(lesson).toContainText(/2 of \d/);
  // Opening another run closes the lesson but keeps its progress.
  await page.keyboard.press('Shift+R');
  await expect(lesson).toHaveCount(0);
  await page.reload();
  await page.getByRole('button', { name: /^Continue lesson: 2 of \d/ }).click();
  await expect(lesson).toContainText(/2 of \d/);
  await lesson.getByRole('button', { name: /^Exit the lesson/ }).click();
  await page.keyboard.press('Control+k');
  await conclave.dialog.getByRole('combobox').fill('lesson start here');
  await conclave.dialog.getByRole('option', { name: /^Lesson: Start here/ }).click();
  await expect(lesson).toContainText(/2 of \d/);
  await conclave.button('Explore this run').click();
  await conclave.button('Scenarios').click();
  await expect(conclave.dialog.getByRole('region', { name: 'Lessons', exact: true })).toContainText(
    /2 of \d/,
  );
});
