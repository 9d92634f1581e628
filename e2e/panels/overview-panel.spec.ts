/** Tests the Overview panel, when the details panel is open by default, and the space it takes. */
import { algorithm as raft } from '../../src/algorithms/raft/index';
import { buildRunSummary } from '../../src/session/runSummary';
import { runToEnd } from '../../src/session/runToEnd';
import { ClusterView } from '../support/clusterViewPageObject';
import { getBox, getRight } from '../support/geometry';
import { openRaftRun, openRun, RAFT_FAILOVER } from '../support/openRun';
import { ChecksPanel, OverviewPanel } from '../support/panelPageObjects';
import { expect, FULL, PAUSED, test } from '../support/playwrightFixtures';
import { findFirstMatchingMoment } from '../support/runMomentShareLinks';

test.use(PAUSED);

test('shows the leader, each election’s result and totals, and the nodes at the playhead', async ({
  page,
}) => {
  const run = runToEnd({ ...RAFT_FAILOVER, untilMs: 2000 }, raft, () => []);
  const [first, second] = buildRunSummary(run).elections;
  const { fragment } = await findFirstMatchingMoment(RAFT_FAILOVER, ({ us }) => us > 2_000_000);
  const conclave = await openRun(page, fragment);
  const overview = new OverviewPanel(conclave);
  await expect(overview.body).toContainText(`Leader: ${second?.winner} (term 2)`);
  await expect(overview.body).toContainText('Since 1,200 ms');
  await expect(overview.body).toContainText(
    `No working leader${Number((second!.endMs! - second!.startMs).toFixed(1))} ms`,
  );
  expect(await overview.getMessageCounts()).toEqual(second?.protocolMessages);
  await expect(overview.body).toContainText(`${second?.winner} leads, and all 4 live nodes agree`);
  await overview.previousRange.click();
  await expect(overview.body).toContainText(`${first?.winner} leads, and all 5 nodes agree`);
  await expect(overview.body).toContainText('From 0 ms to 1,200 ms');
  expect(await overview.getMessageCounts()).toEqual(first?.protocolMessages);

  await expect(overview.crashedNodes).toHaveText(`${first?.winner}`);
  await overview.nodeRows.nth(2).click();
  await conclave.expectSelected('n2');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await expect(overview.nodeRows.nth(3)).toHaveAttribute('aria-selected', 'true');

  await conclave.leaderBar.press('Home');
  await expect(overview.body).toContainText('No working leader');
  await expect(overview.body).toContainText('Since the start');
  await expect(overview.body).toContainText('Not settled yet');
  expect(await overview.getMessageCounts()).toEqual({});
});

test(
  'is open by default, gives way to other modes, and stays closed once closed',
  FULL,
  async ({ page }) => {
    const conclave = await openRun(page);
    const overview = new OverviewPanel(conclave);
    await expect(overview.body).toBeVisible();
    // These keys toggle presentation mode and Steps.
    for (const key of ['f', 'Shift+S']) {
      await page.keyboard.press(key);
      await expect(overview.body).toHaveCount(0);
      await page.keyboard.press(key);
      await expect(overview.body).toBeVisible();
    }
    await conclave.closePanel();
    await conclave.openWithFullLoad();
    await expect(conclave.details).toHaveCount(0);
    await conclave.openDetails();
    await conclave.openWithFullLoad();
    await expect(overview.body).toBeVisible();
    await page.setViewportSize({ width: 390, height: 844 });
    await expect(conclave.details).toHaveCount(0);
  },
);

test(
  'the details panel covers no node, and switching its tabs moves none',
  FULL,
  async ({ page }) => {
    const conclave = await openRaftRun(page, 'two-leaders');
    const view = new ClusterView(conclave);
    const getPositions = async (): Promise<number[][]> =>
      (await view.getNodeBoxes()).map(({ x, y, width }) => [x, y, width].map(Math.round));
    await conclave.node('n1').click();
    await page.keyboard.press('Escape');
    const before = await getPositions();
    await expect((await new ChecksPanel(conclave).open()).body).not.toBeEmpty();
    expect(await getPositions()).toEqual(before);
    const panel = await getBox(conclave.details);
    for (const node of await view.getNodeBoxes())
      expect(getRight(node)).toBeLessThanOrEqual(panel.x);
  },
);
