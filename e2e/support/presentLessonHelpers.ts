/** Helpers for presenting a lesson and using the speaker notes window. */
import type { BrowserContext, Page } from 'playwright/test';
import { ConclavePage } from './conclavePageObject';
import { expect } from './playwrightFixtures';

/** Opens a built-in lesson by searching for words from its title. */
export async function openLesson(page: Page, title: string): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const conclave = new ConclavePage(page);
  await conclave.open();
  await page.keyboard.press('Control+k');
  await conclave.dialog.getByRole('combobox').fill(`lesson ${title}`);
  await conclave.dialog
    .getByRole('option', { name: /^Lesson: / })
    .first()
    .click();
}

export async function openSpeakerNotes(page: Page, context: BrowserContext): Promise<Page> {
  const [notes] = await Promise.all([context.waitForEvent('page'), page.keyboard.press('o')]);
  await expect(notes.getByRole('button', { name: 'Next', exact: true })).toBeVisible();
  return notes;
}

/** Returns the "Up next" text from the speaker notes, once the current lesson step has loaded. */
export async function readSpeakerNotesUpNext(notes: Page): Promise<string> {
  const next = notes.getByRole('status').filter({ hasText: 'Up next' });
  await expect(next).not.toContainText('is loading');
  return (await next.textContent()) ?? '';
}

export const LESSON_END_HEADING = 'Lesson complete';
/** An upper bound on the key presses that any lesson needs. */
export const MAX_LESSON_KEY_PRESSES = 120;

export const formatSceneAnswerLabel = (scene: string): string => `the answer of “${scene}”`;

/**
 * Presses Page Down until the lesson ends, calling `onScene` as each lesson step opens. Returns the
 * step titles and revealed answers in the order shown.
 */
export async function presentLessonToEnd(
  page: Page,
  notes: Page,
  onScene: (scene: string) => Promise<void> = () => Promise.resolve(),
): Promise<readonly string[]> {
  const lesson = page.getByRole('complementary', { name: 'Lesson' });
  const correctAnswer = lesson.getByRole('listitem').filter({ hasText: 'Correct.' });
  const seen: string[] = [];
  for (
    let presses = 0;
    presses < MAX_LESSON_KEY_PRESSES && seen.at(-1) !== LESSON_END_HEADING;
    presses++
  ) {
    await readSpeakerNotesUpNext(notes);
    const title = (await lesson.getByRole('heading').textContent()) ?? '';
    if (!seen.includes(title)) {
      seen.push(title);
      await expect(correctAnswer, 'nobody has asked for it').toHaveCount(0);
      await onScene(title);
    } else if (!seen.includes(formatSceneAnswerLabel(title)) && (await correctAnswer.count()) > 0) {
      seen.push(formatSceneAnswerLabel(title));
    }
    await page.keyboard.press('PageDown');
  }
  return seen;
}
