/**
 * Tests the first ten seconds of a visit: the initial view, crashing the leader and electing a new
 * one.
 */
import { expect, FULL, tagFullUnless, test } from '../support/playwrightFixtures';
import { getAlgorithmPicker } from '../support/algorithmPicker';
import { ConclavePage } from '../support/conclavePageObject';

test('the first frame shows a playing cluster with a leader', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await page.goto('./');
  await expect(conclave.nodes).toHaveCount(5);
  expect(await conclave.leaders.count(), 'a leader in the first picture').toBe(1);
  await conclave.expectPlaying(true);
  await expect(page).toHaveTitle(/Conclave/);
  await expect(
    page.getByRole('heading', { level: 1, name: 'Conclave: leader election' }),
  ).toBeVisible();
  await expect(getAlgorithmPicker(page)).toContainText('Raft');
  await expect(conclave.button('Learn')).toBeVisible();
  await expect(conclave.leaderBar).toBeVisible();
  await expect(conclave.details.getByRole('tabpanel', { name: 'Overview' })).toBeVisible();
});

for (const [width, height] of [
  [1280, 800],
  [1366, 768],
  [1920, 1080],
] as const) {
  test(
    `the cluster view takes 60% of the height at ${width}x${height}, without scrolling`,
    tagFullUnless(width === 1280),
    async ({ page }) => {
      await page.setViewportSize({ width, height });
      const conclave = new ConclavePage(page);
      await conclave.open();
      const stage = await page.getByRole('group', { name: 'Cluster view' }).boundingBox();
      expect(stage?.height ?? 0).toBeGreaterThanOrEqual(0.6 * height);
      const scrolls = await page.evaluate(() => {
        const { scrollHeight, clientHeight, scrollWidth, clientWidth } = document.documentElement;
        return scrollHeight > clientHeight || scrollWidth > clientWidth;
      });
      expect(scrolls).toBe(false);
    },
  );
}

test('one key crashes the leader and another skips to the next leader', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  const old = await conclave.leader();
  await page.keyboard.press('c');
  await expect(conclave.node(old)).toHaveAccessibleName(`${old}: crashed`);
  await expect(conclave.leaders).toHaveCount(0);
  await page.keyboard.press('n');
  const next = await conclave.leader();
  expect(next).not.toBe(old);
  await conclave.expectPlaying(false);
  await expect(conclave.caption).toContainText(next);
});

test(
  'two clicks crash the leader and a menu item skips to the next leader',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open();
    const old = await conclave.leader();
    await conclave.node(old).click();
    await conclave.toolbar(old).getByRole('button', { name: 'Crash' }).click();
    await expect(conclave.node(old)).toHaveAccessibleName(`${old}: crashed`);
    await expect(conclave.toolbar(old)).toHaveCount(0);
    await conclave.chooseFromMenu('Skip to the next leader');
    expect(await conclave.leader()).not.toBe(old);
  },
);

test('the Crash leader button crashes the leader, and playback at Auto speed elects a new one', async ({
  page,
}) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  const old = await conclave.leader();
  await conclave.button('Crash leader').click();
  await expect(conclave.node(old)).toHaveAccessibleName(`${old}: crashed`);
  await expect(conclave.leaders, 'within Auto’s own time').toHaveCount(1, { timeout: 20_000 });
  expect(await conclave.leader()).not.toBe(old);
  await expect(page.getByRole('button', { name: /^See why n\d won\.$/ })).toBeVisible();
});

test('clicking a message opens its card', async ({ page }) => {
  const conclave = new ConclavePage(page);
  const { findMomentInClusterState } = await import('../support/findMomentInClusterState');
  const { fragment } = await findMomentInClusterState('election', 'raft', 5);
  await conclave.open(fragment);
  const pill = conclave.stage.getByText('RequestVote', { exact: true }).first();
  const box = await pill.boundingBox();
  if (box === null) throw new Error('no request is drawn');
  await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
  await expect(page.getByRole('region', { name: /^Message n\d>n\d#\d+/ })).toBeVisible();
});
