/** Tests going off script and back. `src/ui/app/tests/lectureBranches.test.ts` covers every scene without a page. */
import { HOMEWORK, createLessonLink } from '../../src/ui/app/testing/modeWalkMaterial';
import { ConclavePage } from '../support/conclavePageObject';
import { FirstScreen } from '../support/firstScreenPageObject';
import { getBox } from '../support/geometry';
import { LessonPage } from '../support/lessonPageObject';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { PresentationPage } from '../support/presentationPageObject';
import { PHONE } from '../support/screens';

test.use({ reducedMotion: 'reduce' });

test('a lecture takes a partition at each step of a scene, and returns', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  const [lesson, presentation] = [new LessonPage(conclave), new PresentationPage(conclave)];
  await conclave.open('#lecture=2');
  await lesson.goToScene('Concurrent initiators');
  await expect(lesson.explore).toBeVisible();
  await presentation.enter();
  const describeScene = async (): Promise<unknown> => [
    await lesson.panel.textContent(),
    await conclave.nodeStates.textContent(),
    await conclave.leaderBar.getAttribute('aria-valuenow'),
  ];
  await expect(lesson.presentedAnswers).toBeVisible();
  for (let isRevealed = false; !isRevealed;) {
    isRevealed = await lesson.revealedAnswer.isVisible();
    const before = await describeScene();
    await presentation.partition.click();
    await expect(lesson.offScript).toBeVisible();
    await expect(lesson.panel).toHaveCount(0);
    await page.keyboard.press('PageDown');
    await page.keyboard.press('Backspace');
    await expect.poll(describeScene).toEqual(before);
    await page.keyboard.press('PageDown');
    await expect.poll(describeScene).not.toEqual(before);
  }
});

test('a branch keeps a half-typed answer, and survives a reload', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  const [lesson, screen] = [new LessonPage(conclave), new FirstScreen(conclave)];
  await conclave.open(createLessonLink({ ...HOMEWORK, mode: undefined }));
  const answer = lesson.panel.getByRole('textbox');
  await answer.fill('2,');
  await lesson.explore.click();
  await screen.partition.click();
  await page.keyboard.press('Backspace');
  await expect(answer).toHaveValue('2,');

  await lesson.explore.click();
  await screen.partition.click();
  await expect.poll(() => conclave.getUserCommands().at(-1)?.['do']).toBe('partition');
  await page.reload();
  await expect(conclave.button('Heal')).toBeVisible();
  await lesson.backToLesson.click();
  await expect(answer).toBeVisible();
});

test('a scene opens with its faults enabled and labeled', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  const [lesson, presentation] = [new LessonPage(conclave), new PresentationPage(conclave)];
  await page.setViewportSize({ width: 1024, height: 768 });
  await conclave.open('#lecture=3');
  await lesson.goToScene('Rejoining with a higher term');
  await expect(lesson.explore).toBeVisible();
  const title = await getBox(page.locator('.lesson__part'));
  expect(title.height, 'the title has at most two lines').toBeLessThan(40);
  await presentation.enter();
  await expect(async () => {
    await page.keyboard.press('PageDown');
    await expect(lesson.revealedAnswer).toBeVisible({ timeout: 2000 });
  }).toPass();
  // A question about an earlier moment takes three actions, and the answer stays revealed.
  const endMs = await conclave.ms();
  await conclave.leaderBar.click({ position: { x: 4, y: 20 } });
  await expect.poll(() => conclave.ms()).toBeLessThan(endMs);
  await conclave.node('n2').click();
  await conclave.toolbar('n2').getByText('Crash', { exact: true }).click();
  await expect(lesson.offScript).toBeVisible();
  await page.keyboard.press('Backspace');
  await expect(lesson.revealedAnswer).toBeVisible();
  await expect.poll(() => conclave.ms()).toBe(endMs);
  await expect(async () => {
    await page.keyboard.press('PageDown');
    await expect(lesson.panel).toContainText('Who else votes for n5?', { timeout: 3000 });
  }).toPass();
  await expect(presentation.partition).toBeEnabled();
  await conclave.node('n5').click();
  await expect(conclave.toolbar('n5').getByText('Force timeout')).toBeVisible();

  // A phone still has room for the logs that the scene is about.
  await presentation.resize(PHONE);
  await expect(conclave.stage.getByText('index', { exact: true })).toBeVisible();
});
