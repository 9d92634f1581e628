/** Tests how the page shows nodes that start down, and a node's own parameters. */
import type { Scenario } from '../../src/scenario/types';
import { Caption } from '../support/captionPageObject';
import { openRun } from '../support/openRun';
import { NodePanel } from '../support/panelPageObjects';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { findFirstMatchingMoment } from '../support/runMomentShareLinks';
import { chooseOption } from '../support/select';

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
    const { fragment } = await findFirstMatchingMoment(SCENARIO, ({ us }) => us > 200_000);
    const conclave = await openRun(page, fragment);
    await conclave.expectLeader('n1');
    await conclave.leaderBar.press('Home');
    await expect(new Caption(conclave).text).toContainText(
      'The run begins after the leader, n3, has crashed.',
    );
    const panel = await new NodePanel(conclave).open();
    await chooseOption(panel.node, 'n1');
    await expect(panel.body).toContainText(
      'n1 has its own parameters: electionTimeoutMs = 90–100.',
    );
  },
);
