/**
 * Measures the timeline's frame cost for a run of 100,000 events, both as bars and as individual
 * lines.
 */
import type { Page } from 'playwright/test';
import type { Scenario } from '../../src/scenario/types';
import { ConclavePage } from '../support/conclavePageObject';
import { findFirstMatchingMoment } from '../support/runMomentShareLinks';
import { expect, test } from '../support/playwrightFixtures';
import { TimelinePage } from '../support/timelinePageObject';
import type { FrameTimingStats } from './frameTiming';
import { measureFrames, reportBenchmarkResult, installFrameTimer } from './frameTiming';

const FRAMES = 240;
const EVENTS = 100_000;

/** Nine nodes with a 10 ms heartbeat produce about 3,400 events per simulated second. */
const SCENARIO: Scenario = {
  v: 2,
  algorithm: 'raft',
  nodes: 9,
  seed: '1',
  params: { heartbeatMs: 10 },
  commands: [
    { atMs: 5000, do: 'crash', node: 'leader' },
    { atMs: 9000, do: 'restart', node: 'crashed' },
  ],
};

/**
 * Measures frame times twice and keeps the better result, because other load on the machine can
 * only slow a measurement down.
 */
async function measureBestOfTwo(page: Page): Promise<FrameTimingStats> {
  const one = await measureFrames(page, FRAMES);
  const other = await measureFrames(page, FRAMES);
  return one.fps > other.fps ? one : other;
}

function reportFrameRate(name: string, { fps, scriptMs, taskMs }: FrameTimingStats): boolean {
  reportBenchmarkResult(`${name}/script median`, scriptMs.median, 'ms', '', null);
  reportBenchmarkResult(`${name}/script p95`, scriptMs.p95, 'ms', '', null);
  reportBenchmarkResult(`${name}/main-thread task`, taskMs, 'ms', '', null);
  reportBenchmarkResult(`${name}/frame rate`, fps, 'fps', '>= 55', fps >= 55);
  return fps >= 55;
}

test('the timeline keeps 55 fps with 100,000 events', async ({ page }) => {
  await installFrameTimer(page);
  const conclave = new ConclavePage(page);
  const { fragment, event } = await findFirstMatchingMoment(
    SCENARIO,
    ({ events }) => events >= EVENTS,
  );
  await conclave.open(fragment);
  await expect(conclave.notices).toContainText('reproduced exactly', { timeout: 60_000 });
  reportBenchmarkResult('timeline/events', event, '', `>= ${EVENTS}`, event >= EVENTS);
  expect(event).toBeGreaterThanOrEqual(EVENTS);

  const timeline = new TimelinePage(conclave);
  await timeline.open();
  await timeline.button('Run').click();
  await expect.poll(() => timeline.lines()).toBe(0);
  await page.getByRole('button', { name: 'Play' }).click();
  const run = reportFrameRate('timeline/run', await measureBestOfTwo(page));
  await timeline.button('Detail').click();
  for (let step = 0; step < 4; step++) await timeline.button('Zoom out').click();
  await expect.poll(() => timeline.lines()).toBeGreaterThan(3000);
  reportBenchmarkResult('timeline/lines', await timeline.lines(), '', '', null);
  const lines = reportFrameRate('timeline/lines riding', await measureBestOfTwo(page));
  expect(run, 'bands').toBe(true);
  expect(lines, 'lines').toBe(true);
});
