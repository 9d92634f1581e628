/**
 * Measures responsiveness and heap size while the page simulates and seeks through one hour of a
 * five-node run.
 */
import type { Page } from 'playwright/test';
import { ConclavePage } from '../support/conclavePageObject';
import {
  measureHeapMb,
  createOneHourRunLink,
  timeLeaderBarSeeks,
  seekToEndOfHour,
} from '../support/oneHourRunHelpers';
import { test } from '../support/playwrightFixtures';
import { measureReferenceTaskMs } from './references';
import { reportResult, reportTime } from './report';

/** Starts recording tasks longer than 50 ms. */
async function recordLongTasks(page: Page): Promise<void> {
  await page.evaluate(() => {
    const tasks: number[] = [];
    Object.assign(window, { tasks });
    new PerformanceObserver((list) => {
      for (const { duration } of list.getEntries()) tasks.push(duration);
    }).observe({ type: 'longtask' });
  });
}

/** Returns the longest task since the last call, or 0 if none exceeded 50 ms. */
async function takeLongestTaskMs(page: Page): Promise<number> {
  return page.evaluate(() => {
    const { tasks } = window as unknown as { readonly tasks: number[] };
    return Math.max(0, ...tasks.splice(0));
  });
}

test('a one-hour run stays responsive and within the heap budget', async ({ browser, page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open(await createOneHourRunLink());
  await conclave.pause();
  const before = await measureHeapMb(page);
  await recordLongTasks(page);
  const fromMs = Date.now();
  await seekToEndOfHour(conclave);
  const seconds = (Date.now() - fromMs) / 1000;
  const computing = await takeLongestTaskMs(page);
  const after = await measureHeapMb(page);
  const seekTimesMs = await timeLeaderBarSeeks(
    conclave,
    [0.31, 0.02, 0.77, 0.5, 0.85, 0.11, 0.64, 0.4, 0.23, 0.7],
  );
  const seeking = await takeLongestTaskMs(page);
  const end = await measureHeapMb(page);

  reportResult('hour/heap before', before.all, 'MB');
  reportResult('hour/time to simulate', seconds, 's');
  const referenceMs = await measureReferenceTaskMs(browser);
  reportTime('hour/longest task simulating', computing, referenceMs, 3);
  reportResult('hour/objects', after.objects, 'MB');
  reportResult('hour/heap', after.all, 'MB', 200);
  reportResult('hour/slowest of 10 seeks', Math.max(...seekTimesMs), 'ms');
  reportTime('hour/longest task seeking', seeking, referenceMs, 3);
  reportResult('hour/heap after seeks', end.all, 'MB', 200);
});
