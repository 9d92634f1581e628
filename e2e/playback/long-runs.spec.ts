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
import { PlaybackControls } from '../support/playbackPageObject';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { createShareLink } from '../support/runMomentShareLinks';
import { StepsPage } from '../support/stepsPageObject';

test('another control cancels a long seek', FULL, async ({ page }) => {
  const conclave = await openRun(page, await createOneHourRunLink());
  const controls = new PlaybackControls(conclave);
  await conclave.pause();
  await conclave.leaderBar.press('End');
  const ms = await conclave.ms();
  await page.keyboard.press('End');
  await expect(controls.progress).toBeVisible();
  await controls.previousStep.click();
  await expect(controls.progress).toHaveCount(0);
  expect(await conclave.ms()).toBeLessThanOrEqual(ms);
});

test('simulates, searches and seeks through one hour of five nodes', FULL, async ({ page }) => {
  test.slow();
  const conclave = await openRun(page, await createOneHourRunLink());
  const bar = new LeaderBar(conclave);
  const steps = new StepsPage(conclave);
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

  await test.step('searching the steps keeps the page responsive', async () => {
    await steps.open();
    await expect(steps.currentRow).toBeInViewport();
    await steps.filterButton.click();
    const longTasksMs = await page.evaluateHandle(() => {
      const durations: number[] = [];
      new PerformanceObserver((tasks) => {
        for (const task of tasks.getEntries()) durations.push(task.duration);
      }).observe({ type: 'longtask' });
      return durations;
    });
    const fromMs = Date.now();
    const searching = page.getByRole('status').filter({ hasText: 'Searching' });
    await steps.search.fill('crash n4');
    await expect(searching).toBeVisible();
    await expect(searching).toHaveCount(0);
    const searchedMs = Date.now() - fromMs;
    expect(await steps.rows.count()).toBeGreaterThan(10);
    await expect(steps.rows.filter({ hasNotText: /n4 crashes/ })).toHaveCount(0);
    // The search yields after every 8 ms of work, but a task takes longer on a loaded machine.
    const longestMs = Math.max(0, ...(await longTasksMs.jsonValue()));
    expect(longestMs).toBeLessThan(Math.max(50, searchedMs / 4));
  });

  await test.step('the rows follow a seek to the start and to the end', async () => {
    await steps.search.fill('');
    await steps.list.press('Home');
    await steps.rows.first().click();
    expect(await conclave.ms()).toBeLessThan(1000);
    await page.keyboard.press('End');
    await expect(conclave.clock).toContainText('60:00.0000');
    await expect(steps.currentRow).toBeInViewport();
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
