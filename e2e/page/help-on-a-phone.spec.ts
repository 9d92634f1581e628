/** Tests that a phone has Help, with the legend and the glossary, one tap away on every kind of page. */
import { ConclavePage } from '../support/conclavePageObject';
import { expect, FULL, PAUSED, test } from '../support/playwrightFixtures';
import { SMALL_PHONE, TOUCH_PHONE } from '../support/screens';

test.use({ ...PAUSED, ...TOUCH_PHONE, viewport: SMALL_PHONE });

test('Help is one tap away in a run, a lesson and the syllabus', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  for (const [fragment, content, item] of [
    ['#scenario=raft/old-leader', conclave.stage, 'Legend'],
    ['#learn=raft', conclave.button('Exit the lesson'), 'Glossary'],
    ['#learn', page.getByRole('link', { name: 'Practice', exact: true }), 'Glossary'],
  ] as const) {
    await page.goto(`./${fragment}`);
    await expect(content).toBeVisible();
    await conclave.button('Help').tap();
    await conclave.menuItem(item).tap();
    await expect(conclave.dialog.getByRole('heading').first()).toContainText(item, {
      ignoreCase: true,
    });
    await conclave.closeDialog();
  }
});
