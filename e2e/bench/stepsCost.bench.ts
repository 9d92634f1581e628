/**
 * Measures what the Steps tab adds to a frame, and how the time to open it grows with the run. The times
 * are the main thread's CPU time, so they include React's work between frames.
 */
import type { Page } from 'playwright/test';
import { ConclavePage } from '../support/conclavePageObject';
import { pressRepeatedly } from '../support/gestures';
import { clearFocus } from '../support/keyboardFocus';
import { createOneHourRunLink, HOUR_MS, seekToEndOfHour } from '../support/oneHourRunHelpers';
import { expect, PAUSED, test } from '../support/playwrightFixtures';
import { createShareLink } from '../support/runMomentShareLinks';
import {
  MEASURED_FRAMES,
  measureMainThread,
  measurePlayback,
  openForPlayback,
  playFrames,
  readDrawnUs,
} from './frameTiming';
import { median, reportResult } from './report';

const MAX_FRAME_RATIO = 1.3;
const MAX_OPENING_RATIO = 2;
/** In simulated milliseconds per second. */
const PACE = 50;
/** The rounds of each phase. The first election warms up, and the leader crashes after the heartbeats. */
const ROUNDS = { warmUp: 4, heartbeats: 2, election: 3 };
const ROUND_MS = (PACE * MEASURED_FRAMES) / 60;
const MAX_DRIFT_US = 3000;
const REOPENINGS = 5;

test.use({ ...PAUSED, serviceWorkers: 'block', viewport: { width: 1366, height: 768 } });

async function openWithTab(page: Page, link: string, tab: 'Overview' | 'Steps'): Promise<void> {
  await openForPlayback(page, `./${link}`);
  await new ConclavePage(page).openPanel(tab);
  await playFrames(page, ROUNDS.warmUp * MEASURED_FRAMES);
}

for (const nodes of [5, 50]) {
  test(`a frame with Steps open and ${nodes} nodes`, async ({ browser, page: steps }) => {
    test.slow();
    const crashMs = (ROUNDS.warmUp + ROUNDS.heartbeats) * ROUND_MS;
    const link = await createShareLink({
      v: 2,
      algorithm: 'raft',
      nodes,
      seed: '3',
      commands: [{ atMs: crashMs, do: 'crash', node: 'leader' }],
      view: { pace: PACE },
    });
    const overview = await browser.newPage();
    await openWithTab(overview, link, 'Overview');
    await openWithTab(steps, link, 'Steps');
    const rows = steps.getByRole('listbox', { name: 'Steps' });
    await expect(rows, 'the first election is over').toContainText('is elected');
    for (const phase of ['heartbeats', 'election'] as const) {
      let [overviewMs, stepsMs] = [0, 0];
      // The pages take turns, so that other load on the machine affects both.
      for (let round = 0; round < ROUNDS[phase]; round++) {
        overviewMs += (await measurePlayback(overview)).totalMs / ROUNDS[phase];
        stepsMs += (await measurePlayback(steps)).totalMs / ROUNDS[phase];
      }
      const driftUs = (await readDrawnUs(steps)) - (await readDrawnUs(overview));
      expect(Math.abs(driftUs), 'both pages drew the same moments').toBeLessThan(MAX_DRIFT_US);
      const name = `steps/${nodes} nodes, ${phase}`;
      reportResult(`${name}, Overview`, overviewMs, 'ms');
      reportResult(`${name}, Steps`, stepsMs, 'ms');
      reportResult(`${name}, to Overview`, stepsMs / overviewMs, '', MAX_FRAME_RATIO);
    }
    // Times after a fault begin with a plus sign.
    await expect(rows, 'an election followed the crash').toContainText(/\+\d+\sms.*votes? for/s);
    await overview.close();
  });
}

/** Runs in the page. Resolves when the diagram has been painted. */
async function showSteps(tab: HTMLElement): Promise<void> {
  tab.click();
  do await new Promise(requestAnimationFrame);
  while (document.querySelector('[data-steps] .seq') === null);
  await new Promise(requestAnimationFrame);
}

/** Returns the cost of opening Steps at the end of the run: for the first time, and with filled caches. */
async function measureOpening(page: Page, untilMs: number) {
  const conclave = new ConclavePage(page);
  await conclave.open(await createOneHourRunLink(untilMs));
  // Loading and compiling the tab's code costs the same for any run, and would hide the difference.
  await conclave.openPanel('Steps');
  await clearFocus(page);
  await pressRepeatedly(page, 'ArrowRight', 3);
  await expect(page.locator('[data-steps] .seq')).toBeAttached();
  await conclave.openPanel('Overview');
  await seekToEndOfHour(conclave, untilMs);
  const tab = await conclave.details.getByRole('tab', { name: 'Steps' }).elementHandle();
  const times: number[] = [];
  for (let opening = 0; opening <= REOPENINGS; opening++) {
    times.push((await measureMainThread(page, () => tab!.evaluate(showSteps))).totalMs);
    await conclave.openPanel('Overview');
  }
  await page.close();
  return { first: times[0]!, again: median(times.slice(1)) };
}

test('opening Steps after a minute and after an hour', async ({ browser }) => {
  test.slow();
  const minute = await measureOpening(await browser.newPage(), 60_000);
  const hour = await measureOpening(await browser.newPage(), HOUR_MS);
  for (const time of ['first', 'again'] as const) {
    const name = time === 'first' ? 'steps/opening' : 'steps/opening again';
    reportResult(`${name} after a minute`, minute[time], 'ms');
    reportResult(`${name} after an hour`, hour[time], 'ms');
    reportResult(`${name}, hour to minute`, hour[time] / minute[time], '', MAX_OPENING_RATIO);
  }
});
