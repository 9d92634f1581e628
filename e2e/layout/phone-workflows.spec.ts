/** Tests the main workflows on a phone, using only touch. */
import { FULL, expect, test } from '../support/playwrightFixtures';
import { ConclavePage } from '../support/conclavePageObject';
import { findMomentInClusterState } from '../support/findMomentInClusterState';

test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

test('crashes the leader and skips to the next one by touch', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  const old = await conclave.leader();
  await conclave.node(old).tap();
  await conclave.toolbar(old).getByRole('button', { name: 'Crash' }).tap();
  await expect(conclave.node(old)).toHaveAccessibleName(`${old}: crashed`);
  await conclave.chooseFromMenu('Skip to the next leader');
  expect(await conclave.leader()).not.toBe(old);
});

test('partitions the network by touch', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
  const old = await conclave.leader();
  const node = await conclave.getNodeCenter(old);
  await conclave.chooseFromMenu('Draw a partition');
  const stage = await conclave.stage.boundingBox();
  if (stage === null) throw new Error('no stage');
  const center = { x: stage.x + stage.width / 2, y: stage.y + stage.height / 2 };
  const half = { x: (node.x + center.x) / 2, y: (node.y + center.y) / 2 };
  const away = { x: -(node.y - center.y) * 1.2, y: (node.x - center.x) * 1.2 };
  const touch = await page.context().newCDPSession(page);
  const at = (share: number) => ({ x: half.x + away.x * share, y: half.y + away.y * share });
  const send = (type: 'touchStart' | 'touchMove' | 'touchEnd', share: number) =>
    touch.send('Input.dispatchTouchEvent', {
      type,
      touchPoints: type === 'touchEnd' ? [] : [at(share)],
    });
  await send('touchStart', -1);
  for (let step = -9; step <= 10; step += 1) await send('touchMove', step / 10);
  await send('touchEnd', 1);
  await expect(conclave.leaders).toHaveCount(0);
  await expect(conclave.button('Heal')).toBeEnabled();
});

test('scrubs the leader bar by touch', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('two-leaders', 'raft', 5)).fragment);
  const at = await conclave.ms();
  // The scenario's description covers the leader bar until it times out or is closed.
  await conclave.notices.getByRole('button', { name: 'Close' }).tap();
  const box = await conclave.leaderBar.boundingBox();
  if (box === null) throw new Error('no strip');
  await page.touchscreen.tap(box.x + box.width * 0.1, box.y + 14);
  await expect.poll(() => conclave.ms()).toBeLessThan(at / 2);
});

test('the half-open panel leaves the cluster visible, with no horizontal scrolling', async ({
  page,
}) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  await conclave.button('Details').tap();
  await expect(page.getByRole('tabpanel')).not.toBeEmpty();
  for (let index = 0; index < 5; index += 1) {
    const { y } = await conclave.getNodeCenter(`n${index + 1}`);
    const panelBox = await conclave.details.boundingBox();
    expect(y).toBeLessThan(panelBox?.y ?? 0);
  }
  await expect(conclave.leaderBar).toBeInViewport();
  const scrolls = await page.evaluate(
    () => document.documentElement.scrollWidth > document.documentElement.clientWidth,
  );
  expect(scrolls).toBe(false);
});

test('the More button gives access to settings and scenarios', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open();
  await conclave.button('More options').tap();
  await conclave.menuItem('Nodes and seed').tap();
  await expect(conclave.dialog.getByRole('combobox', { name: 'Nodes' })).toBeVisible();
  await conclave.dialog.getByRole('button', { name: 'Close' }).tap();
  await conclave.button('More options').tap();
  await conclave.menuItem('Scenarios').tap();
  await conclave.dialog.getByRole('listitem').getByRole('button').first().tap();
  await expect(conclave.dialog).toHaveCount(0);
  await expect(conclave.nodes.first()).toBeVisible();
});

test('the legend is never clipped, and a tap opens the full legend', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('election', 'raft', 5)).fragment);
  const legend = page.getByRole('list', { name: 'Legend', exact: true });
  await expect(legend.getByText('election timeout')).toBeVisible();
  expect(await legend.getByRole('listitem').count()).toBeLessThanOrEqual(5);
  const clipped = await legend.evaluate((list) => {
    const box = list.getBoundingClientRect();
    return [...list.children].flatMap((entry) => {
      const { right, bottom } = entry.getBoundingClientRect();
      return right > box.right + 1 || bottom > box.bottom + 1 ? [entry.textContent] : [];
    });
  });
  expect(clipped).toEqual([]);
  await conclave.button('Full legend').tap();
  await expect(conclave.dialog.getByText('candidate: requests votes')).toBeVisible();
});

test(
  'the header, cluster view, caption, leader bar and playback row have the expected sizes',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open((await findMomentInClusterState('election', 'raft', 5)).fragment);
    const box = async (of: ReturnType<typeof page.locator>) => {
      const found = await of.boundingBox();
      if (found === null) throw new Error('not drawn');
      return found;
    };
    expect((await box(page.getByRole('banner'))).height).toBe(44);
    const stage = await box(conclave.stage);
    expect(stage.width).toBe(390);
    expect(stage.height).toBeGreaterThanOrEqual(380);
    expect((await box(page.locator('[data-caption]').locator('xpath=..'))).height).toBe(72);
    expect((await box(conclave.leaderBar)).height).toBe(48);
    const buttons = page.getByRole('group', { name: 'Playback', exact: true });
    const time = await box(buttons.locator('xpath=..'));
    expect(time.height).toBeGreaterThanOrEqual(48);
    expect(time.y + time.height, 'at the bottom').toBeGreaterThan(840);
  },
);

test('a longer caption does not shift the layout', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
  const before = await conclave.getNodeCenter('n1');
  for (let presses = 0; presses < 12; presses += 1) {
    await conclave.button('Next event').tap();
    const { x, y } = await conclave.getNodeCenter('n1');
    expect([Math.round(x), Math.round(y)]).toEqual([Math.round(before.x), Math.round(before.y)]);
  }
});

test(
  'the panel has three heights, and leaves 240 px for the cluster view when half open',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
    await conclave.button('Details').tap();
    await expect(page.getByRole('tabpanel')).not.toBeEmpty();
    const height = async (): Promise<number> => (await conclave.details.boundingBox())?.height ?? 0;
    const half = await height();
    expect(Math.round((await conclave.stage.boundingBox())?.height ?? 0)).toBe(240);
    await expect(page.locator('[data-caption]')).toBeInViewport();
    await expect(conclave.leaderBar).toBeInViewport();
    await conclave.button('Expand panel').tap();
    expect(await height()).toBeGreaterThan(half);
    await conclave.button('Shrink panel').tap();
    expect(await height()).toBeLessThan(half);
    await page.getByRole('button', { name: 'Close details' }).tap();
    await expect(conclave.details).toHaveCount(0);
  },
);

test('the cluster stays readable while choosing the next event', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
  await conclave.chooseFromMenu('Choose what happens next');
  await expect(page.getByRole('heading', { name: 'What happens next?' })).toBeVisible();
  const radii = await conclave.stage.evaluate((stage) =>
    [...stage.querySelectorAll<SVGCircleElement>('.node-disc')].map(
      (disc) => disc.getBoundingClientRect().width / 2,
    ),
  );
  const pills = await conclave.stage.evaluate((stage) =>
    [...stage.querySelectorAll('[data-mark=pill]')].map(
      (pill) => pill.getBoundingClientRect().width,
    ),
  );
  expect(Math.min(...radii), 'nodes are no specks').toBeGreaterThanOrEqual(14);
  for (const width of pills) expect(width).toBeLessThan(3 * Math.min(...radii));
  const panelBox = await conclave.details.boundingBox();
  for (const id of ['n1', 'n2', 'n3', 'n4', 'n5']) {
    const { y } = await conclave.getNodeCenter(id);
    expect(y).toBeLessThan(panelBox?.y ?? 0);
  }
});

test('a notification covers no label, tab or button', FULL, async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
  // Pressing H (heal) when the network has no partition shows a notification.
  await page.keyboard.press('h');
  const notice = conclave.notices.getByText('All network links are already up.');
  await expect(notice).toBeVisible();
  const card = await notice.locator('xpath=..').boundingBox();
  if (card === null) throw new Error('no notice');
  const others = page.locator('button:visible, [data-mark=label], [data-node]');
  for (const other of await others.all()) {
    if ((await other.getAttribute('aria-label')) === 'Close') continue;
    const box = await other.boundingBox();
    if (box === null) continue;
    const covers =
      Math.min(box.x + box.width, card.x + card.width) - Math.max(box.x, card.x) > 2 &&
      Math.min(box.y + box.height, card.y + card.height) - Math.max(box.y, card.y) > 2;
    expect(covers, (await other.textContent()) ?? '').toBe(false);
  }
});

test.describe('in landscape', () => {
  test.use({ viewport: { width: 844, height: 390 } });

  test(
    'the panel is on the right and covers neither the cluster nor the playback controls',
    FULL,
    async ({ page }) => {
      const conclave = new ConclavePage(page);
      await conclave.open((await findMomentInClusterState('rest', 'raft', 5)).fragment);
      await conclave.button('Details').tap();
      await expect(page.getByRole('tabpanel')).not.toBeEmpty();
      const panel = await conclave.details.boundingBox();
      expect((panel?.x ?? 0) + (panel?.width ?? 0)).toBe(844);
      for (const id of ['n1', 'n2', 'n3', 'n4', 'n5']) {
        expect((await conclave.getNodeCenter(id)).x).toBeLessThan(panel?.x ?? 0);
      }
      const play = await conclave.button('Play').boundingBox();
      expect((play?.x ?? 0) + (play?.width ?? 0)).toBeLessThan(panel?.x ?? 0);
    },
  );
});
