/** Tests Quiz me by keyboard, on a phone and with a remote. */
import { expectNoAxeViolations } from '../support/axeChecks';
import { openRun } from '../support/openRun';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { PresentationPage } from '../support/presentationPageObject';
import { QuizPanel } from '../support/quizPageObject';
import { createShareLink } from '../support/runMomentShareLinks';
import { LAPTOP, PHONE } from '../support/screens';

test('Quiz me works by keyboard and with a remote', FULL, async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  const conclave = await openRun(page);
  const quiz = new QuizPanel(conclave);
  await conclave.leaderBar.press('Home');
  await conclave.leaderBar.blur();
  await page.keyboard.press('q');
  await expect(quiz.question).toBeFocused();
  await expect(quiz.question).toHaveAccessibleDescription(/election timer is about to run out/);
  await expect(conclave.details).toBeHidden();
  await expect(conclave.button('Partition')).toBeHidden();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(quiz.rule).toBeVisible();

  const presentation = new PresentationPage(conclave);
  await presentation.enter();
  await page.keyboard.press('PageDown');
  await expect(quiz.question).toContainText('RequestVote');
  await page.keyboard.press('PageDown');
  await expect(quiz.root).toContainText(/What n\d does [A-C]\. Grants its vote/);
  await page.keyboard.press('q');
  await expect(quiz.root).toBeHidden();
  await expect(presentation.toolbar).toBeVisible();
});

test('Quiz me fits on a phone, and is accessible', FULL, async ({ page }) => {
  await page.setViewportSize(PHONE);
  // A newcomer's first screen has Quiz me only in a menu.
  const link = await createShareLink({ v: 2, algorithm: 'raft', nodes: 5, seed: '7' });
  const conclave = await openRun(page, link);
  const quiz = new QuizPanel(conclave);
  await conclave.leaderBar.press('Home');
  await conclave.button('Quiz me').click();
  await expect(quiz.options.last()).toBeInViewport({ ratio: 1 });
  await expectNoAxeViolations(page, 'a question');
  await quiz.options.filter({ hasText: 'sends nothing' }).click();
  await expect(quiz.root).toContainText('Your answer is incorrect');
  await expect(conclave.button('Continue')).toBeInViewport({ ratio: 1 });
  await expectNoAxeViolations(page, 'an answer');
  await conclave.open('#scenario=etcd/typical');
  await expect(conclave.leaderBar).toBeVisible();
  await expect(conclave.button('Quiz me')).toBeHidden();
});
