/** Tests that a run that would exhaust memory stops at a limit, and that the page reports this. */
import { ConclavePage } from '../support/conclavePageObject';
import { createShareLink } from '../support/runMomentShareLinks';
import { expect, FULL, test } from '../support/playwrightFixtures';

test('a message storm stops at the limit of messages in flight', FULL, async ({ page }) => {
  test.setTimeout(180_000);
  const conclave = new ConclavePage(page);
  const network = { duplicate: 1 };
  await conclave.open(
    await createShareLink({ v: 2, algorithm: 'ring', nodes: 12, network, untilMs: 1000 }),
  );
  await conclave.leaderBar.focus();
  await page.keyboard.press('End');
  await page.keyboard.press('End');
  await expect(conclave.caption).toContainText('100,000 messages in flight', { timeout: 120_000 });
});
