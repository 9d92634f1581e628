/** Tests Send a write, the Log card, and the Overview's log grid and vote prediction. */
import { createFigure7Logs } from '../../src/algorithms/raft/scenarios/figure7Logs';
import type { Scenario } from '../../src/scenario/types';
import { ClusterView } from '../support/clusterViewPageObject';
import { findStaleLeaderMoment, openRun } from '../support/openRun';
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
  const view = new ClusterView(conclave);
  await expect(view.logEntries).toHaveCount(7 * 11);
  await expect(overview.logs, 'the log is drawn once').toBeHidden();

  await conclave.leaderBar.press('Home');
  await expect(view.logEntries).toHaveCount(10 + 9 + 4 + 11 + 12 + 7 + 11);

  await overview.body.getByText('Who could win an election?').click();
  await chooseOption(overview.candidate, 'n2');
  await expect(overview.body).toContainText('Would get 4 votes, needs 4. n2 can win.');
  await expect(overview.votesFor('n2')).toContainText('n4NoSame last term, longer log (11 > 9)');
  await chooseOption(overview.candidate, 'n7');
  await expect(overview.body).toContainText(
    'Would get 1 vote, needs 4. n7 cannot win this election.',
  );
});

test('shows a log that is too long for the card through a window', FULL, async ({ page }) => {
  const { fragment } = await findFirstMatchingMoment(LAGGING_FOLLOWER, ({ us }) => us > 900_000);
  const conclave = await openRun(page, fragment);
  const overview = new OverviewPanel(conclave);
  await expect(new ClusterView(conclave).logEntries).toHaveCount(2 * 3);
  await overview.logsToggle.click();
  await expect(overview.logIndexes).toHaveCount(13);
  await expect(overview.logOwner(1)).toHaveAccessibleName('n1 leader');
  await expect(overview.logEntries(1).last()).toHaveText('1 committed');
  await expect(overview.logIndexes.last()).toHaveText('30');
  await expect(overview.logRows.last()).toHaveAccessibleName('n3 down empty log');
  await overview.earlierEntries.click();
  await expect(overview.logIndexes.last()).toHaveText('18');
  await overview.visibleEntries.press('Home');
  await expect(overview.logIndexes.nth(1)).toHaveText('1');
  await overview.logsToggle.press('Enter');
  await expect(overview.logs).toBeHidden();
});

test('sends a write to the chosen leader, and plays to its commit', FULL, async ({ page }) => {
  const conclave = await openRun(page, (await findStaleLeaderMoment(60)).fragment);
  await conclave.button('Send a write').click();
  await expect(page.getByRole('menuitem')).toHaveCount(2);
  await page.getByRole('menuitem').first().click();
  await expect(conclave.caption).toContainText('can now answer the client');
  await conclave.pause();
  await expect(page.getByRole('table', { name: 'Writes' })).toContainText(/x=1n\d4 of 5OK/);
});
