/** Measures the CPU time that the main thread spends on a frame. */
import type { AddressInfo } from 'node:net';
import { resolve } from 'node:path';
import type { Page } from 'playwright/test';
import { serve } from '../../scripts/lib/staticServer.mjs';

export interface FrameCost {
  /** Script, style, layout and paint. */
  readonly totalMs: number;
  readonly styleMs: number;
}

export const WARM_UP_FRAMES = 120;
export const MEASURED_FRAMES = 180;

/** Runs in the page. Every frame lasts 1/60 s, so slow and fast pages draw the same moments. */
function fixFrameDuration(): void {
  const request = window.requestAnimationFrame.bind(window);
  let [frames, lastMs] = [0, 0];
  window.requestAnimationFrame = (callback) =>
    request((ms) => {
      if (ms !== lastMs) frames += 1;
      lastMs = ms;
      callback((frames * 1000) / 60);
    });
}

/**
 * Opens a run, paused, and waits for the last prefetched module, because the style sheets of other
 * screens affect the cost of a frame. The run needs a fixed speed: Auto waits at captions.
 */
export async function openForPlayback(page: Page, url: string): Promise<void> {
  await page.addInitScript(fixFrameDuration);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await Promise.all([page.waitForResponse(/printingAndOfflineSetup/), page.goto(url)]);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
}

/** The `dist` folder of another build to compare with. */
export const BASELINE = process.env['BENCH_BASELINE'];

export async function openBaseline(page: Page, link: string): Promise<Page> {
  const server = await serve(resolve(BASELINE!), { host: '127.0.0.1', port: 0 });
  page.on('close', () => server.close());
  await openForPlayback(page, `http://127.0.0.1:${(server.address() as AddressInfo).port}/${link}`);
  return page;
}

export const readDrawnUs = async (page: Page): Promise<number> =>
  Number(await page.locator('svg[data-us]').getAttribute('data-us'));

/** Returns the cost of all tasks that the main thread runs during `work`. */
export async function measureMainThread(page: Page, work: () => Promise<void>): Promise<FrameCost> {
  const client = await page.context().newCDPSession(page);
  await client.send('Performance.enable', { timeDomain: 'threadTicks' });
  await work();
  const { metrics } = await client.send('Performance.getMetrics');
  await client.detach();
  const readMs = (metric: string): number =>
    1000 * (metrics.find(({ name }) => name === metric)?.value ?? NaN);
  return { totalMs: readMs('TaskDuration'), styleMs: readMs('RecalcStyleDuration') };
}

/** Returns the cost per frame of `draw`, which must draw `MEASURED_FRAMES` frames. */
export async function measureFrames(page: Page, draw: () => Promise<void>): Promise<FrameCost> {
  const { totalMs, styleMs } = await measureMainThread(page, draw);
  return { totalMs: totalMs / MEASURED_FRAMES, styleMs: styleMs / MEASURED_FRAMES };
}

/** Plays a paused run and pauses it again. Throws if playback stops by itself. */
export function playFrames(page: Page, frames: number): Promise<void> {
  return page.evaluate(async (count) => {
    document.querySelector<HTMLElement>('button[aria-label="Play"]')!.click();
    for (let frame = 0; frame < count; frame++) await new Promise(requestAnimationFrame);
    document.querySelector<HTMLElement>('button[aria-label="Pause"]')!.click();
  }, frames);
}

export const measurePlayback = (page: Page): Promise<FrameCost> =>
  measureFrames(page, () => playFrames(page, MEASURED_FRAMES));

export async function warmUpAndMeasure(page: Page): Promise<FrameCost> {
  await playFrames(page, WARM_UP_FRAMES);
  return measurePlayback(page);
}
