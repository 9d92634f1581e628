/** Tests printing: the cluster, caption, title and link fit on one page in the light theme. */
import { decodeShareLink } from '../../src/scenario/links/shareLink';
import { Caption } from '../support/captionPageObject';
import { ExportPage } from '../support/exportPageObject';
import { FirstScreen } from '../support/firstScreenPageObject';
import { openRun } from '../support/openRun';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { createShareLink } from '../support/runMomentShareLinks';
import { expectTheme } from '../support/screens';
import { SharePage } from '../support/sharePageObject';

// The print module loads only once the page is idle.
test.use({ colorScheme: 'dark', runsIdleCallbacks: true });

test('prints the cluster, caption and link on one page', FULL, async ({ page }) => {
  const conclave = await openRun(
    page,
    await createShareLink({ v: 2, algorithm: 'raft', nodes: 5, notes: 'Ask first.' }),
  );
  const screen = new FirstScreen(conclave);
  const { printedLink } = new ExportPage(conclave);
  await conclave.pause();
  const { hash } = await conclave.waitForUrlPosition();
  const print = (when: 'before' | 'after') =>
    page.evaluate((name) => window.dispatchEvent(new Event(`${name}print`)), when);
  await expect.poll(async () => (await print('before'), printedLink.count())).toBe(1);
  await page.emulateMedia({ media: 'print' });
  await expectTheme(page, 'light');
  await expect(conclave.nodes).toHaveCount(5);
  await expect(new Caption(conclave).text).toBeVisible();
  const link = decodeShareLink((await printedLink.getAttribute('href')) ?? '');
  expect(link.ok && link.value.at?.hash).toBe(hash);
  expect(link).not.toHaveProperty('value.document.notes');
  for (const button of [screen.play, new SharePage(conclave).button, screen.closePanel])
    await expect(button).toBeHidden();
  await page.emulateMedia({ media: null });
  await print('after');
  await expect(printedLink).toHaveCount(0);
  await expectTheme(page, 'dark');
  for (const format of ['A4', 'Letter']) {
    for (const landscape of [false, true]) {
      const sheets = (await page.pdf({ format, landscape })).toString('latin1');
      expect(sheets.match(/\/Type \/Page\b/g)).toHaveLength(1);
    }
  }
});
