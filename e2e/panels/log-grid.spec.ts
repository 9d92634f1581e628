/** Tests the Overview's log grid and its vote prediction. */
import { createFigure7Logs } from '../../src/algorithms/raft/scenarios/figure7Logs';
import type { Scenario } from '../../src/scenario/types';
import { ClusterView } from '../support/clusterViewPageObject';
import { openRun } from '../support/openRun';
import { OverviewPanel } from '../support/panelPageObjects';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { findFirstMatchingMoment } from '../support/runMomentShareLinks';
import { chooseOption } from '../support/select';

const FIGURE_7: Scenario = {
  v: 2,
  algorithm: 'raft',
  nodes: 7,
  seed: '1',
  params: { noop: true },
  initial: { logs: createFigure7Logs() },
  commands: [{ atMs: 100, do: 'timeout', node: 'n1' }],
};

const LAGGING_FOLLOWER: Scenario = {
  v: 2,
  algorithm: 'raft',
  nodes: 3,
  seed: '1',
  initial: { leader: 'n1' },
  commands: [
    { atMs: 10, do: 'crash', node: 'n3' },
    ...Array.from({ length: 30 }, (_, i) => ({
      atMs: 20 + i,
      do: 'request' as const,
      node: 'n1',
      op: { put: ['x', String(i)] as const },
    })),
  ],
};

test("shows Figure 7's logs and who would vote for each server", FULL, async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  const { fragment } = await findFirstMatchingMoment(FIGURE_7, ({ us }) => us > 900_000);
  const conclave = await openRun(page, fragment);
  const overview = new OverviewPanel(conclave);
  await expect(overview.logOwner(1)).toHaveAccessibleName('n1 leader');
  await expect(overview.logEntries(7).nth(10)).toHaveText('8 committed');

  await conclave.leaderBar.press('Home');
  await expect(overview.logEntries(5)).toHaveText('1 1 1 4 4 5 5 6 6 6 7 7'.split(' '));
  await expect(overview.logRows.last()).toBeInViewport({ ratio: 1 });
  const view = new ClusterView(conclave);
  await expect(view.logEntries).toHaveCount(10 + 9 + 4 + 11 + 12 + 7 + 11);

  await chooseOption(overview.candidate, 'n2');
  await expect(overview.body).toContainText('Would get 4 votes, needs 4. n2 can win.');
  await expect(overview.votesFor('n2')).toContainText('n4NoSame last term, longer log (11 > 9)');
  await chooseOption(overview.candidate, 'n7');
  await expect(overview.body).toContainText(
    'Would get 1 vote, needs 4. n7 cannot win this election.',
  );
});

test(
  'opens when the logs diverge, and shows a long log through a window',
  FULL,
  async ({ page }) => {
    const { fragment } = await findFirstMatchingMoment(LAGGING_FOLLOWER, ({ us }) => us > 900_000);
    const overview = new OverviewPanel(await openRun(page, fragment));
    await expect(overview.logIndexes).toHaveCount(13);
    await expect(overview.logIndexes.last()).toHaveText('30');
    await expect(overview.logRows.last()).toHaveAccessibleName('n3 down empty log');
    await overview.earlierEntries.click();
    await expect(overview.logIndexes.last()).toHaveText('18');
    await overview.visibleEntries.press('Home');
    await expect(overview.logIndexes.nth(1)).toHaveText('1');
    await overview.logsToggle.press('Enter');
    await expect(overview.logs).toBeHidden();
  },
);
