/** Measures the frame cost of the cluster view with 50 nodes and 500 messages. */
import type { Scenario } from '../../src/scenario/types';
import { ConclavePage } from '../support/conclavePageObject';
import { createShareLink, findFirstMatchingMoment } from '../support/runMomentShareLinks';
import { expect, test } from '../support/playwrightFixtures';
import { openForPlayback, warmUpAndMeasure } from './frameTiming';
import { measureReferenceFrameMs } from './references';
import { reportResult, reportTime } from './report';

test.use({ serviceWorkers: 'block' });

test('50 nodes with 500 messages stay within the frame budget', async ({ browser, page }) => {
  // The leader sends heartbeats to 49 followers every 50 ms. Each heartbeat and each reply is in
  // flight for about 250 ms.
  const scenario: Scenario = {
    v: 2,
    algorithm: 'raft',
    nodes: 50,
    seed: '1',
    params: { electionTimeoutMs: [5000, 6000], heartbeatMs: 50 },
    network: { delayMs: [254, 256] },
    initial: { leader: 'n1' },
    view: { messages: 'all', pace: 50 },
  };
  const { fragment } = await findFirstMatchingMoment(
    scenario,
    ({ us, flights }) => us > 1e6 && flights().length >= 495,
  );
  const conclave = new ConclavePage(page);
  await openForPlayback(page, `./${fragment}`);
  await conclave.chooseFromMenu('Label every message');
  await conclave.revealMenuItem('Label every message');
  await expect(page.getByText(/^Messages \((4[5-9]|5[0-9])\d in flight\)$/)).toBeVisible();
  await conclave.menuItem('Label every message').click();
  const { totalMs } = await warmUpAndMeasure(page);
  reportTime('frame/500 messages', totalMs, await measureReferenceFrameMs(browser), 16);
});

test('two seconds of playback cause no React commits in the cluster view', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open(await createShareLink({ v: 2, algorithm: 'raft', nodes: 5, seed: '3' }));
  await conclave.expectPlaying(true);
  const commits = await conclave.stage.evaluate(async (svg) => {
    // React stores the props of the last commit on each DOM element.
    const props = (): unknown => {
      const key = Object.keys(svg).find((name) => name.startsWith('__reactProps$'));
      if (key === undefined) throw new Error('React did not render the stage');
      return Reflect.get(svg, key);
    };
    let last = props();
    let changes = 0;
    const from = performance.now();
    while (performance.now() - from < 2000) {
      await new Promise(requestAnimationFrame);
      if (props() !== last) changes += 1;
      last = props();
    }
    return changes;
  });
  reportResult('stage/React commits in 2 s', commits, '', 0);
});
