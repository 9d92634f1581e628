/** Tests printing: the cluster, caption, title and link fit on one page in the light theme. */
import { decodeShareLink } from '../../src/scenario/shareLink';
import { ConclavePage } from '../support/conclavePageObject';
import { expect, FULL, test } from '../support/playwrightFixtures';

test.use({ colorScheme: 'dark', runsIdleCallbacks: true });

test('prints the cluster, caption and link on one page', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  await conclave.pause();
  const { hash } = await conclave.waitForUrlPosition();
  const print = (when: 'before' | 'after') =>
    page.evaluate((name) => window.dispatchEvent(new Event(`${name}print`)), when);
  const link = page.getByRole('contentinfo').getByRole('link');
  // The print module loads only once the page is idle.
  await expect.poll(async () => (await print('before'), link.count())).toBe(1);
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'paper');
  await expect(conclave.nodes).toHaveCount(5);
  await expect(page.locator('[data-caption]')).toBeVisible();
  const read = decodeShareLink((await link.getAttribute('href')) ?? '');
  expect(read.ok && read.value.at?.hash).toBe(hash);
  for (const button of ['Play', 'Share', 'Close details']) {
    await expect(conclave.button(button)).toBeHidden();
  }
  await page.emulateMedia({ media: null });
  await print('after');
  await expect(link).toHaveCount(0);
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'night');
  for (const format of ['A4', 'Letter']) {
    for (const landscape of [false, true]) {
      const sheets = (await page.pdf({ format, landscape })).toString('latin1');
      expect(sheets.match(/\/Type \/Page\b/g)).toHaveLength(1);
    }
  }
});
