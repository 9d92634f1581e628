/** Tests very long runs: progress while simulating, seeking, searching and memory use. */
import { pressRepeatedly } from '../support/gestures';
import { LeaderBar } from '../support/leaderBarPageObject';
import {
  createOneHourRunLink,
  HOUR_MS,
  measureHeapMb,
  seekToEndOfHour,
  timeLeaderBarSeeks,
} from '../support/oneHourRunHelpers';
import { openRun } from '../support/openRun';
import { EventsPanel } from '../support/panelPageObjects';
import { PlaybackControls } from '../support/playbackPageObject';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { createShareLink } from '../support/runMomentShareLinks';

test('another control cancels a long seek', FULL, async ({ page }) => {
  const conclave = await openRun(page, await createOneHourRunLink());
  const controls = new PlaybackControls(conclave);
  await conclave.pause();
  await conclave.leaderBar.press('End');
  const ms = await conclave.ms();
  await page.keyboard.press('End');
  await expect(controls.progress).toBeVisible();
  await controls.previousEvent.click();
  await expect(controls.progress).toHaveCount(0);
  expect(await conclave.ms()).toBeLessThanOrEqual(ms);
});

test('simulates, searches and seeks through one hour of five nodes', FULL, async ({ page }) => {
  test.slow();
  const conclave = await openRun(page, await createOneHourRunLink());
  const bar = new LeaderBar(conclave);
  const events = new EventsPanel(conclave);
  await conclave.pause();

  await test.step('simulating shows its progress', async () => {
    const { progress } = new PlaybackControls(conclave);
    await Promise.all([progress.waitFor(), seekToEndOfHour(conclave)]);
    await expect(progress).toHaveCount(0);
    await expect(conclave.caption).toContainText('The scenario has ended.');
    expect(await bar.getSpanMs()).toBeGreaterThan(HOUR_MS);
  });

  await test.step('seeking stays within the heap budget', async () => {
    await timeLeaderBarSeeks(conclave, [0.31, 0.02, 0.77, 0.5, 0.85]);
    await bar.expectDescription(/Leader: n\d$/);
    expect((await measureHeapMb(page)).all).toBeLessThanOrEqual(200);
  });

  await test.step('searching the events keeps the page responsive', async () => {
    await events.open();
    await expect(events.count).toHaveText(/^[\d,]{7,} events$/);
    const longTasksMs = await page.evaluateHandle(() => {
      const durations: number[] = [];
      new PerformanceObserver((tasks) => {
        for (const task of tasks.getEntries()) durations.push(task.duration);
      }).observe({ type: 'longtask' });
      return durations;
    });
    const fromMs = Date.now();
    await events.search.fill('crash n4');
    await expect(events.body).toContainText(/\d+ found so far \([\d,]+ of [\d,]+ searched\)/);
    await expect(events.count).toHaveText(/^\d+ of [\d,]+ events$/, { timeout: 60_000 });
    const searchedMs = Date.now() - fromMs;
    const found = await events.rows.count();
    expect(found).toBeGreaterThan(0);
    await expect(events.rowsWith('n4 crashes')).toHaveCount(found);
    // The search yields after every 8 ms of work, but a task takes longer on a loaded machine.
    const longestMs = Math.max(0, ...(await longTasksMs.jsonValue()));
    expect(longestMs).toBeLessThan(Math.max(50, searchedMs / 4));
  });

  await test.step('the first and the last event can be selected', async () => {
    await events.search.fill('');
    await events.list.press('Home');
    await events.expectCursorAt(1);
    await page.keyboard.press('Enter');
    await conclave.expectEventInUrl(1);
    await page.keyboard.press('End');
    await page.keyboard.press('Enter');
    await expect(conclave.clock).toContainText('59:59.');
    await expect(events.currentRow).toBeInViewport();
  });
});

test('a message storm stops at the limit of messages in flight', FULL, async ({ page }) => {
  test.slow();
  const network = { duplicate: 1 };
  const link = await createShareLink({
    v: 2,
    algorithm: 'ring',
    nodes: 12,
    network,
    untilMs: 1000,
  });
  const conclave = await openRun(page, link);
  await conclave.leaderBar.focus();
  await pressRepeatedly(page, 'End', 2);
  await expect(conclave.caption).toContainText('100,000 messages in flight', { timeout: 120_000 });
});
