/** Helpers for tests and benchmarks of a one-hour run. */
import type { Page } from 'playwright/test';
import type { ConclavePage } from './conclavePageObject';
import { createShareLink } from './runMomentShareLinks';
import { expect } from './playwrightFixtures';

export const HOUR_MS = 3_600_000;

/** A crash and a restart every 30 s fill the leader bar with elections and markers. */
const COMMANDS = Array.from({ length: 119 }, (_, k) => [
  { atMs: 30_000 * (k + 1), do: 'crash', node: 'leader' } as const,
  { atMs: 30_000 * (k + 1) + 10_000, do: 'restart', node: 'crashed' } as const,
]).flat();

/** `untilMs` ends the run after fewer whole minutes. */
export function createOneHourRunLink(untilMs = HOUR_MS): Promise<string> {
  const commands = COMMANDS.filter(({ atMs }) => atMs < untilMs);
  return createShareLink({ v: 2, algorithm: 'raft', nodes: 5, seed: '1', untilMs, commands });
}

/**
 * Seeks to the end of the one-hour run. This takes two presses of End, because the first goes only
 * as far as the run has been simulated.
 */
export async function seekToEndOfHour(
  { page, leaderBar, clock }: ConclavePage,
  untilMs = HOUR_MS,
): Promise<void> {
  await leaderBar.focus();
  await page.keyboard.press('End');
  await page.keyboard.press('End');
  await expect(clock).toContainText(`${untilMs / 60_000}:00.0000`, { timeout: 180_000 });
}

/**
 * Measures the heap after garbage collection. `all` includes the typed arrays that store the trace.
 */
export async function measureHeapMb(
  page: Page,
): Promise<{ readonly objects: number; readonly all: number }> {
  const client = await page.context().newCDPSession(page);
  // Collect twice, because the first garbage collection can make more objects unreachable.
  await client.send('HeapProfiler.collectGarbage');
  await client.send('HeapProfiler.collectGarbage');
  const usage: { readonly usedSize: number; readonly backingStorageSize?: number } =
    await client.send('Runtime.getHeapUsage');
  await client.detach();
  const objects = usage.usedSize / 1e6;
  return { objects, all: objects + (usage.backingStorageSize ?? 0) / 1e6 };
}

/** Clicks the leader bar at each fraction of its width, and returns how many ms each seek took. */
export async function timeLeaderBarSeeks(
  conclave: ConclavePage,
  fractions: readonly number[],
): Promise<number[]> {
  const { page, leaderBar } = conclave;
  const box = await leaderBar.boundingBox();
  if (box === null) throw new Error('no strip');
  const spanMs = Number(await leaderBar.getAttribute('aria-valuemax'));
  const durations: number[] = [];
  for (const fraction of fractions) {
    const x = Math.round(box.x + fraction * box.width);
    const fromMs = Date.now();
    await page.mouse.click(x, box.y + box.height / 2);
    // The bar is drawn a whole number of pixels wide.
    const wantedMs = ((x - box.x) / Math.round(box.width)) * spanMs;
    await expect.poll(() => conclave.ms(), { intervals: [0, 10] }).toBeCloseTo(wantedMs, -1);
    durations.push(Date.now() - fromMs);
  }
  return durations;
}
