/** Tests how the page shows nodes that start down, and a node's own parameters. */
import type { Scenario } from '../../src/scenario/types';
import { ConclavePage } from '../support/conclavePageObject';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { findFirstMatchingMoment } from '../support/runMomentShareLinks';

const SCENARIO: Scenario = {
  v: 2,
  algorithm: 'raft',
  nodes: [{ id: 'n1', params: { electionTimeoutMs: [90, 100] } }, { id: 'n2' }, { id: 'n3' }],
  initial: { leader: 'n3', down: ['n3'] },
};

test(
  "names the crashed leader at the start, and lists a node's parameters",
  FULL,
  async ({ page }) => {
    const conclave = new ConclavePage(page);
    await conclave.open(
      (await findFirstMatchingMoment(SCENARIO, ({ us }) => us > 200_000)).fragment,
    );
    await conclave.expectLeader('n1');
    await conclave.leaderBar.press('Home');
    await expect(
      page.getByText('The run begins after the leader, n3, has crashed.').first(),
    ).toBeVisible();
    await conclave.openPanel('Node');
    await page.locator('.node__head select').selectOption('n1');
    await expect(
      page.getByText('n1 has its own parameters: electionTimeoutMs = 90–100.'),
    ).toBeVisible();
  },
);
