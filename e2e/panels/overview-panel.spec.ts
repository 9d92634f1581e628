/** Tests the Overview panel, and when the details panel is open by default. */
import type { Page } from 'playwright/test';
import { loadAlgorithm } from '../../src/algorithms/registry';
import type { Algorithm } from '../../src/engine/protocol';
import { buildRunSummary } from '../../src/session/runSummary';
import { runToEnd } from '../../src/session/runToEnd';
import type { Scenario } from '../../src/scenario/types';
import { ConclavePage } from '../support/conclavePageObject';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { findFirstMatchingMoment } from '../support/runMomentShareLinks';
import { TimelinePage } from '../support/timelinePageObject';

const FAILOVER: Scenario = {
  v: 2,
  algorithm: 'raft',
  nodes: 5,
  seed: '3',
  commands: [{ atMs: 1200, do: 'crash', node: 'leader' }],
};

async function readMessageCounts(page: Page): Promise<object> {
  const rows = page.getByRole('table', { name: 'Election messages' }).getByRole('row');
  const [, ...types] = await rows.allInnerTexts();
  return Object.fromEntries(
    types.map((row) => row.split('\t')).map(([type = '', count]) => [type, Number(count)]),
  );
}

test('shows the leader, each election and the nodes at the playhead', async ({ page }) => {
  const raft = (await loadAlgorithm('raft')) as Algorithm;
  const { elections } = buildRunSummary(runToEnd({ ...FAILOVER, untilMs: 2000 }, raft, () => []));
  const [first, second] = elections;
  const conclave = new ConclavePage(page);
  await conclave.open(
    (await findFirstMatchingMoment(FAILOVER, ({ us }) => us > 2_000_000)).fragment,
  );
  const panel = page.getByRole('tabpanel', { name: 'Overview' });
  await expect(panel).toContainText(`Leader: ${second?.winner} (term 2)`);
  await expect(panel).toContainText('Election 2 of 2');
  await expect(panel).toContainText(`Duration${Number(second?.doubtMs?.toFixed(1))} ms`);
  expect(await readMessageCounts(page)).toEqual(second?.protocolMessages);
  await conclave.button('Previous election').click();
  await expect(panel).toContainText(`Winner${first?.winner}`);
  expect(await readMessageCounts(page)).toEqual(first?.protocolMessages);

  const rows = panel.getByRole('grid', { name: 'Nodes' }).getByRole('row');
  await expect(rows.filter({ hasText: 'crashed' }).getByRole('rowheader')).toHaveText(
    `${first?.winner}`,
  );
  await rows.nth(2).click();
  await expect(conclave.node('n2')).toHaveAttribute('aria-pressed', 'true');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await expect(rows.nth(3)).toHaveAttribute('aria-selected', 'true');

  await conclave.leaderBar.press('Home');
  await expect(panel).toContainText('No established leader');
  await expect(panel).toContainText('Winnerundecided');
  expect(await readMessageCounts(page)).toEqual({});
});

test(
  'is open by default, gives way to other modes, and stays closed once closed',
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    const overview = page.getByRole('tabpanel', { name: 'Overview' });
    await conclave.open();
    await expect(overview).toBeVisible();
    const box = await conclave.details.boundingBox();
    await new TimelinePage(conclave).open();
    expect(await conclave.details.boundingBox(), 'the timeline takes none of its height').toEqual(
      box,
    );
    // These keys toggle presentation mode and the list of the user's actions.
    for (const key of ['f', 'd']) {
      await page.keyboard.press(key);
      await expect(overview).toHaveCount(0);
      await page.keyboard.press(key);
      await expect(overview).toBeVisible();
    }
    await conclave.button('Close details').click();
    await conclave.openWithFullLoad();
    await expect(conclave.details).toHaveCount(0);
    await conclave.button('Details').click();
    await conclave.openWithFullLoad();
    await expect(overview).toBeVisible();
    await page.setViewportSize({ width: 390, height: 844 });
    await expect(conclave.details).toHaveCount(0);
  },
);
