/** A run that would exhaust memory stops at a limit, and the page says so. */
import { Conclave } from './support/conclave';
import { linkTo } from './support/moments';
import { expect, LONG, test } from './support/test';

test('a message storm stops at the limit of messages in flight', LONG, async ({ page }) => {
  test.setTimeout(180_000);
  const conclave = new Conclave(page);
  const network = { duplicate: 1 };
  await conclave.open(await linkTo({ v: 2, algorithm: 'ring', nodes: 12, network, untilMs: 1000 }));
  await conclave.strip.focus();
  await page.keyboard.press('End');
  await page.keyboard.press('End');
  await expect(conclave.caption).toContainText('50,000 messages in flight', { timeout: 120_000 });
});
