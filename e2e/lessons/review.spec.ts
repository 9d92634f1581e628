/** Tests scores, the progress link and Review across two browsers. */
import { ConclavePage } from '../support/conclavePageObject';
import { LearnPage } from '../support/learnPageObject';
import { LessonPage } from '../support/lessonPageObject';
import { expect, FULL, PAUSED, test } from '../support/playwrightFixtures';

test.use(PAUSED);

const QUESTIONS = [
  { title: 'The worst case', wrong: /^7$/, right: /^19$/ },
  { title: 'Restart of the highest node', wrong: /^Follow n4$/, right: /^Take over at once$/ },
];

const TWO_MISSED = /0 of \d+ correct 2\smissed/;

test(
  'two missed questions move to a fresh browser by link, and Review clears them',
  FULL,
  async ({ page, browser }) => {
    const first = new ConclavePage(page);
    const lesson = new LessonPage(first);
    await first.open('#learn=bully');
    for (const { title, wrong } of QUESTIONS) {
      await lesson.goToScene(title);
      await lesson.option(wrong).click();
      await expect(lesson.verdict).toContainText('Incorrect.');
    }
    await lesson.sceneList.click();
    await page.getByRole('menuitemradio').last().click();
    await expect(lesson.sceneList).toHaveText(/^(\d+) of \1$/);
    await lesson.leaveScene();
    await lesson.exit.click();
    await expect(new LearnPage(first).unit('Bully')).toContainText(TWO_MISSED);
    await first.button('Continue on another device').click();
    await expect(first.dialog.getByRole('img', { name: 'QR code of the link' })).toBeVisible();
    const link = await first.dialog.getByRole('textbox', { name: 'Link' }).inputValue();

    const context = await browser.newContext();
    try {
      const other = await context.newPage();
      const second = new ConclavePage(other);
      const [learn, review] = [new LearnPage(second), new LessonPage(second)];
      const readStorage = () => other.evaluate(() => JSON.stringify(localStorage));
      await other.goto(new URL('#learn', link).href);
      await expect(learn.unit('Bully')).toContainText('Not started');
      const before = await readStorage();
      await other.goto(link.slice(0, -20) + link.slice(-19));
      await expect(second.dialog).toContainText('This link is damaged');
      await second.button('OK').click();
      await other.goto(link);
      await second.button('Cancel').click();
      expect(await readStorage()).toBe(before);

      await other.goto('about:blank');
      await other.goto(link);
      await expect(second.dialog).toContainText('The results of 2 questions');
      await second.button('Add progress').click();
      await expect(other).toHaveURL(/#learn$/);
      await expect(learn.unit('Bully')).toContainText(TWO_MISSED);
      await learn.activity('Start review').click();
      for (const { title, right } of QUESTIONS) {
        await expect(review.title).toContainText(title);
        await review.option(right).click();
        await expect(review.verdict).toContainText('Correct.');
        await review.leaveScene();
      }
      await second.button('Start the test').click();
      await expect(review.sceneList).toHaveText('1 of 10');
      await review.exit.click();
      await expect(learn.unit('Bully')).toContainText(/2 of \d+ correct/);
      await expect(learn.unit('Bully')).not.toContainText('missed');
      await expect(learn.activity('Start the test')).toBeVisible();
    } finally {
      await context.close();
    }
  },
);

test('Review is offered after a miss in an unfinished lesson', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  const [learn, lesson] = [new LearnPage(conclave), new LessonPage(conclave)];
  const { title, wrong } = QUESTIONS[0]!;
  await conclave.open('#learn=bully');
  await lesson.goToScene(title);
  await lesson.option(wrong).click();
  await expect(lesson.verdict).toContainText('Incorrect.');
  await lesson.exit.click();
  await expect(learn.next).toHaveText('Continue');
  await learn.activity('Start review').click();
  await expect(lesson.title).toContainText(title);
});
