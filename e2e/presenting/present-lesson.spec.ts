/**
 * Tests presenting a lesson. One key advances without revealing answers early, another goes back,
 * and the speaker notes window stays in sync across reloads of either window.
 */
import {
  formatSceneAnswerLabel,
  LESSON_END_HEADING,
  readSpeakerNotesUpNext,
  openLesson,
  openSpeakerNotes,
  MAX_LESSON_KEY_PRESSES,
  presentLessonToEnd,
} from '../support/presentLessonHelpers';
import { expect, FULL, test } from '../support/playwrightFixtures';

test(
  'Page Down and Page Up drive a lesson, and the speaker notes stay in sync',
  FULL,
  async ({ page, context }) => {
    await openLesson(page, 'ring election chang-roberts');
    const notes = await openSpeakerNotes(page, context);
    await page.keyboard.press('f');
    const lesson = page.getByRole('complementary', { name: 'Lesson' });
    const answer = lesson.getByRole('listitem').filter({ hasText: 'Correct.' });
    const seen = await presentLessonToEnd(page, notes);
    expect(seen.filter((one) => seen.includes(formatSceneAnswerLabel(one)))).toHaveLength(3);
    await expect(lesson).toContainText(LESSON_END_HEADING);

    // Navigate backward from the speaker notes window. Each earlier lesson step reopens at the end
    // of its playback.
    const isFirst = notes.getByText('Scene 1 of 4');
    for (let presses = 0; presses < MAX_LESSON_KEY_PRESSES; presses++) {
      await readSpeakerNotesUpNext(notes);
      if ((await isFirst.count()) > 0) break;
      await notes.keyboard.press('PageUp');
    }
    await expect(answer, 'as it was left').toHaveCount(1);

    await notes.getByRole('navigation', { name: 'Scenes' }).getByRole('button').nth(1).click();
    await expect(lesson).toContainText('2 of 4');
    await expect(answer).toHaveCount(0);
    await notes.reload();
    await expect(notes.getByText('Scene 2 of 4')).toBeVisible();
    await page.reload();
    await expect(lesson).toContainText('2 of 4');
    await expect(page.getByRole('toolbar', { name: 'Presentation mode' })).toBeVisible();
    await notes.keyboard.press('b');
    await expect(page.getByRole('status', { name: /^The screen is blacked out/ })).toBeVisible();
    await notes.close();
    await page.keyboard.press('PageDown');
    await expect(page.getByRole('status', { name: /^The screen is blacked out/ })).toHaveCount(0);
    await page.keyboard.press('Escape');
    await expect(
      lesson.getByRole('button', { name: 'Exit the lesson' }),
      'the lesson, where it stood',
    ).toBeVisible();
    await expect(lesson).toContainText('2 of 4');
  },
);

for (const [width, height, colorScheme] of [
  [1024, 768, 'dark'],
  [1280, 720, 'light'],
  [1920, 1080, 'light'],
] as const) {
  test(`no lesson text is clipped at ${width}x${height}`, FULL, async ({ page, context }) => {
    test.setTimeout(120_000);
    await page.setViewportSize({ width, height });
    await page.emulateMedia({ colorScheme });
    await openLesson(page, 'start here');
    const notes = await openSpeakerNotes(page, context);
    await page.bringToFront();
    await page.keyboard.press('f');
    const getClippedTexts = (): Promise<readonly string[]> =>
      page.evaluate(() =>
        [...document.querySelectorAll('.room__text, .caption__text')]
          .filter((one) => one.scrollHeight > one.clientHeight + 1)
          .map((one) => one.textContent ?? ''),
      );
    let next = '';
    for (
      let presses = 0;
      presses < MAX_LESSON_KEY_PRESSES && !next.includes('the end of the lesson');
      presses++
    ) {
      next = await readSpeakerNotesUpNext(notes);
      expect.soft(await getClippedTexts()).toEqual([]);
      await page.keyboard.press('PageDown');
    }
    expect(next).toContain('the end of the lesson');
  });
}
