/**
 * Measures the timeline's frame cost for a run of 100,000 events, both as bars and as individual
 * lines.
 */
import type { Scenario } from '../../src/scenario/types';
import { ConclavePage } from '../support/conclavePageObject';
import { findFirstMatchingMoment } from '../support/runMomentShareLinks';
import { expect, test } from '../support/playwrightFixtures';
import { TimelinePage } from '../support/timelinePageObject';
import { openForPlayback, warmUpAndMeasure } from './frameTiming';
import { measureReferenceFrameMs } from './references';
import { reportResult, reportTime } from './report';

test.use({ serviceWorkers: 'block' });

const EVENTS = 100_000;

/** Nine nodes with a 10 ms heartbeat produce about 3,400 events per simulated second. */
const SCENARIO: Scenario = {
  v: 2,
  algorithm: 'raft',
  nodes: 9,
  seed: '1',
  params: { heartbeatMs: 10 },
  view: { pace: 50 },
  commands: [
    { atMs: 5000, do: 'crash', node: 'leader' },
    { atMs: 9000, do: 'restart', node: 'crashed' },
  ],
};

test('the timeline stays within the frame budget with 100,000 events', async ({
  browser,
  page,
}) => {
  const referenceMs = await measureReferenceFrameMs(browser);
  const conclave = new ConclavePage(page);
  const { fragment } = await findFirstMatchingMoment(SCENARIO, ({ events }) => events >= EVENTS);
  await openForPlayback(page, `./${fragment}`);
  await expect(conclave.events).toHaveText('event 100,000', { timeout: 60_000 });

  const timeline = new TimelinePage(conclave);
  await timeline.open();
  await timeline.button('Run').click();
  await expect.poll(() => timeline.lines()).toBe(0);
  reportTime('frame/timeline bars', (await warmUpAndMeasure(page)).totalMs, referenceMs, 7);
  await timeline.button('Detail').click();
  for (let step = 0; step < 4; step++) await timeline.button('Zoom out').click();
  await expect.poll(() => timeline.lines()).toBeGreaterThan(3000);
  reportResult('timeline/lines', await timeline.lines(), '');
  reportTime('frame/timeline lines', (await warmUpAndMeasure(page)).totalMs, referenceMs, 14);
});
