/** Tests the way into one node's view, and back. */
import { getMenuItem, openNodeMenuByKeyboard } from '../support/menuHelpers';
import { openRun, RAFT_FAILOVER } from '../support/openRun';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { findFirstMatchingMoment } from '../support/runMomentShareLinks';

test(
  'See as n1 hides a crash in fog, survives a reload, and its chip leads back',
  FULL,
  async ({ page }) => {
    const crash = await findFirstMatchingMoment(RAFT_FAILOVER, ({ world }) => !world.node('n3').up);
    const conclave = await openRun(page, crash.fragment);
    await conclave.expectCrashed('n3');
    await openNodeMenuByKeyboard(conclave, 'n1');
    await getMenuItem(page, 'See as n1').press('Enter');
    const fog = page.getByRole('button', { name: 'n3, state unknown, followed by n1' });
    await expect(fog).toBeVisible();
    await expect(page.getByText(/^n3: last heard \d+ ms ago/)).toBeAttached();
    await expect(page.locator('[data-caption]')).toContainText('What n1 knows');
    const truthNote = page.getByText('The truth, which n1 cannot see');
    for (const part of ['.strip', '.page__actions'])
      await expect(page.locator(part).locator(truthNote)).toBeVisible();

    await expect
      .poll(() => conclave.getLinkInUrl()?.document)
      .toMatchObject({ view: { seenBy: 'n1' } });
    await page.reload();
    await expect(fog).toBeVisible();

    await conclave.button('Seen as n1').press('Enter');
    await conclave.expectCrashed('n3');
    await expect(conclave.node('n1')).toBeFocused();
    await expect(truthNote).toHaveCount(0);
  },
);

test('a lesson’s view has no heading but its own', FULL, async ({ page }) => {
  await page.goto('./#learn=course/story&scene=8');
  await expect(page.getByRole('heading', { name: 'What n1 knows' })).toHaveCount(3);
  await expect(page.getByRole('heading', { name: 'Bully' })).toHaveCount(0);
});
