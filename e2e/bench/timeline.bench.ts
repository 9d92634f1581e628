/**
 * Measures the timeline's frame cost for a run of 100,000 events, both as bars and as individual
 * lines.
 */
import type { Page } from 'playwright/test';
import type { Scenario } from '../../src/scenario/types';
import { Conclave } from '../support/conclave';
import { momentOf } from '../support/moments';
import { expect, test } from '../support/test';
import { Timeline } from '../support/timeline';
import type { Frames } from './frames';
import { measureFrames, tell, timeFrames } from './frames';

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

/** Takes the better result, because other load on the machine can only make results worse. */
async function best(page: Page): Promise<Frames> {
  const one = await measureFrames(page, FRAMES);
  const other = await measureFrames(page, FRAMES);
  return one.fps > other.fps ? one : other;
}

function judge(name: string, { fps, scriptMs, taskMs }: Frames): boolean {
  tell(`${name}/script median`, scriptMs.median, 'ms', '', null);
  tell(`${name}/script p95`, scriptMs.p95, 'ms', '', null);
  tell(`${name}/main-thread task`, taskMs, 'ms', '', null);
  tell(`${name}/frame rate`, fps, 'fps', '>= 55', fps >= 55);
  return fps >= 55;
}

test("the timeline keeps 55 fps with 100,000 events", async ({ page }) => {
  await timeFrames(page);
  const conclave = new Conclave(page);
  const { fragment, event } = await momentOf(SCENARIO, ({ events }) => events >= EVENTS);
  await conclave.open(fragment);
  await expect(conclave.notices).toContainText('reproduced exactly', { timeout: 60_000 });
  tell('timeline/events', event, '', `>= ${EVENTS}`, event >= EVENTS);
  expect(event).toBeGreaterThanOrEqual(EVENTS);

  const timeline = new Timeline(conclave);
  await timeline.open();
  await timeline.button('Run').click();
  await expect.poll(() => timeline.lines()).toBe(0);
  await page.getByRole('button', { name: 'Play' }).click();
  const run = judge('timeline/run', await best(page));
  await timeline.button('Detail').click();
  for (let step = 0; step < 4; step++) await timeline.button('Zoom out').click();
  await expect.poll(() => timeline.lines()).toBeGreaterThan(3000);
  tell('timeline/lines', await timeline.lines(), '', '', null);
  const lines = judge('timeline/lines riding', await best(page));
  expect(run, 'bands').toBe(true);
  expect(lines, 'lines').toBe(true);
});
