/** Tests that the "What if?" dialog opens its lesson, whose scenes run with a bug switched on. */
import { ConclavePage } from '../support/conclavePageObject';
import { expect, FULL, test } from '../support/playwrightFixtures';

test('the What if? dialog opens the lesson on its switches', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open('');
  await conclave.button('Tools').click();
  await page.getByRole('menuitem', { name: 'What if?' }).click();
  await conclave.button('Lesson: Why every rule matters').click();
  await expect(page.getByRole('note')).toContainText('What if a follower can vote twice');
  const lesson = page.getByRole('complementary', { name: 'Lesson' });
  await lesson.getByRole('button', { name: /Two$/ }).click();
  await expect(lesson).toContainText('n2 voted for both', { timeout: 20_000 });
});
