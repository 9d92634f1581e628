/** Tests the Overview's log grid and its vote prediction. */
import { createFigure7Logs } from '../../src/algorithms/raft/scenarios/figure7Logs';
import type { Scenario } from '../../src/scenario/types';
import { ConclavePage } from '../support/conclavePageObject';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { findFirstMatchingMoment } from '../support/runMomentShareLinks';

const FIGURE_7: Scenario = {
  v: 2,
  algorithm: 'raft',
  nodes: 7,
  seed: '1',
  params: { noop: true },
  initial: { logs: createFigure7Logs() },
  commands: [{ atMs: 100, do: 'timeout', node: 'n1' }],
};

test("shows Figure 7's logs and who would vote for each server", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  const conclave = new ConclavePage(page);
  await conclave.open((await findFirstMatchingMoment(FIGURE_7, ({ us }) => us > 900_000)).fragment);
  const rows = page.getByRole('table', { name: /^Logs/ }).getByRole('row');
  await expect(rows.nth(1).getByRole('rowheader')).toHaveAccessibleName('n1 leader');
  await expect(rows.last().getByRole('cell').nth(10)).toHaveText('8 committed');

  await conclave.leaderBar.press('Home');
  await expect(rows.nth(5).getByRole('cell')).toHaveText('1 1 1 4 4 5 5 6 6 6 7 7'.split(' '));
  await expect(rows.last()).toBeInViewport({ ratio: 1 });
  await expect(page.locator('[data-label=n1]')).toContainText('#10');
  await expect(page.locator('[data-label=n4]')).toContainText('#11');

  const panel = page.getByRole('tabpanel', { name: 'Overview' });
  await page.getByLabel('Who would vote for').selectOption('n2');
  await expect(panel).toContainText('Would get 4 votes, needs 4. n2 can win.');
  await expect(page.getByRole('table', { name: 'Votes for n2' })).toContainText(
    'n4NoSame last term, longer log (11 > 9)',
  );
  await page.getByLabel('Who would vote for').selectOption('n7');
  await expect(panel).toContainText('Would get 1 vote, needs 4. n7 cannot win this election.');
});

test(
  'opens when the logs diverge, and shows a long log through a window',
  FULL,
  async ({ page }) => {
    const scenario: Scenario = {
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
    const conclave = new ConclavePage(page);
    await conclave.open(
      (await findFirstMatchingMoment(scenario, ({ us }) => us > 900_000)).fragment,
    );
    const table = page.getByRole('table', { name: /^Logs/ });
    const indexes = table.getByRole('columnheader');
    await expect(indexes).toHaveCount(13);
    await expect(indexes.last()).toHaveText('30');
    await expect(table.getByRole('row').last()).toHaveAccessibleName('n3 down empty log');
    await conclave.button('Earlier entries').click();
    await expect(indexes.last()).toHaveText('18');
    await page.getByRole('slider', { name: 'Visible entries' }).press('Home');
    await expect(indexes.nth(1)).toHaveText('1');
    await page.locator('summary', { hasText: 'Logs' }).press('Enter');
    await expect(table).toBeHidden();
  },
);
