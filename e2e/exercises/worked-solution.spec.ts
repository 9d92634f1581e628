/** Tests the Worked solution dialog: its preview, printing, downloads, and runs that have no solution. */
import { readFileSync } from 'node:fs';
import { ConclavePage } from '../support/conclavePageObject';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { findFirstMatchingMoment } from '../support/runMomentShareLinks';

test('previews, prints and downloads the worked solution of an exercise', async ({ page }) => {
  const conclave = new ConclavePage(page);
  const { fragment } = await findFirstMatchingMoment(
    {
      v: 2,
      algorithm: 'bully',
      nodes: [0, 1, 2, 3, 4, 5, 6, 7].map((id) => ({ id: String(id), priority: id })),
      timing: 'textbook',
      initial: { leader: '7', down: ['7'] },
      commands: [{ atMs: 0, do: 'timeout', node: ['4'] }],
    },
    ({ us }) => us > 0,
  );
  await conclave.open(fragment);
  await conclave.openPanel('Overview');
  await conclave.button('Show the answer').click();
  await conclave.button('Worked solution').click();
  const preview = page.getByRole('region', { name: 'Preview of the worked solution' });
  await expect(preview).toContainText('After Tanenbaum and van Steen');
  await expect(preview).toContainText('6 wins. The election takes 15 messages');
  await expect(preview.getByRole('img', { name: /^ELECTION: 4\s→\s5, 6, 7/ })).toBeVisible();

  const save = async (button: string): Promise<Buffer> => {
    const download = page.waitForEvent('download');
    await conclave.button(button).click();
    return readFileSync(await (await download).path());
  };
  expect(String(await save('Download'))).toContain('6 wins.');
  expect(String(await save('Figure without answer (SVG)'))).toContain('Crashed: 7.');
  expect(String((await save('Figure without answer (PNG)')).subarray(1, 4))).toBe('PNG');

  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('.print-sheet')).toBeVisible();
  await expect(page.locator('#root')).toBeHidden();
  await expect(preview).toBeHidden();
  await page.emulateMedia({ media: 'screen' });
  await conclave.dialog.getByRole('button', { name: 'Close' }).click();
  await expect(page.locator('.print-sheet')).toHaveCount(0);
});

test('explains that a worked solution needs textbook timing', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  await conclave.chooseFromMenu('Export');
  await conclave.button('Worked solution').click();
  await expect(conclave.dialog).toContainText('needs textbook timing');
  await expect(conclave.dialog).toBeFocused();
  await conclave.dialog.getByRole('button', { name: 'New exercise' }).click();
  await expect(conclave.dialog.getByRole('heading', { name: 'New exercise' })).toBeVisible();
});
