/**
 * Measures the cost of a frame: script time in the frame loop, total main-thread time and the
 * resulting frame rate.
 */
import { appendFileSync, mkdirSync } from 'node:fs';
import type { Page } from 'playwright/test';

/** The measurements for one period of playback. */
export interface Frames {
  readonly frames: number;
  readonly fps: number;
  /** Wall-clock script time per frame. */
  readonly scriptMs: { readonly median: number; readonly p95: number };
  /** The average main-thread time per frame, including script, style, layout and paint. */
  readonly taskMs: number;
}

interface Counted {
  readonly took: number[];
  readonly at: number[];
}

/** Times every animation frame. Call before opening the page. */
export async function timeFrames(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const counted: Counted = { took: [], at: [] };
    Object.assign(window, { counted });
    const request = window.requestAnimationFrame.bind(window);
    window.requestAnimationFrame = (callback) =>
      request((now) => {
        const from = performance.now();
        callback(now);
        counted.took.push(performance.now() - from);
        counted.at.push(now);
      });
  });
}

async function taskSeconds(page: Page): Promise<() => Promise<number>> {
  const client = await page.context().newCDPSession(page);
  await client.send('Performance.enable');
  return async () => {
    const { metrics } = await client.send('Performance.getMetrics');
    return metrics.find(({ name }) => name === 'TaskDuration')?.value ?? NaN;
  };
}

/** Measures `frames` frames of playback after a warm-up. */
export async function measureFrames(page: Page, frames: number): Promise<Frames> {
  const task = await taskSeconds(page);
  const passed = (): Promise<number> =>
    page.evaluate(() => (window as unknown as { counted: Counted }).counted.took.length);
  const until = async (count: number): Promise<void> => {
    await page.waitForFunction(
      (wanted) => (window as unknown as { counted: Counted }).counted.took.length >= wanted,
      count,
      { polling: 250, timeout: 60_000 },
    );
  };
  await until((await passed()) + 60);
  const first = await passed();
  const before = await task();
  await until(first + frames);
  const after = await task();
  const { took, at } = await page.evaluate((from) => {
    const { counted } = window as unknown as { counted: Counted };
    return { took: counted.took.slice(from), at: counted.at.slice(from) };
  }, first);
  const sorted = [...took].sort((a, b) => a - b);
  const span = ((at.at(-1) ?? 0) - (at[0] ?? 0)) / 1000;
  return {
    frames: took.length,
    fps: (at.length - 1) / span,
    scriptMs: {
      median: sorted[Math.floor(sorted.length / 2)] ?? NaN,
      p95: sorted[Math.floor(sorted.length * 0.95)] ?? NaN,
    },
    taskMs: (1000 * (after - before)) / took.length,
  };
}

const FRAMES = 300;

/**
 * Takes the best value of each metric, because other load on the machine can only make results
 * worse.
 */
export async function best(page: Page): Promise<Frames> {
  const rounds: Frames[] = [];
  for (let round = 0; round < 3; round += 1) rounds.push(await measureFrames(page, FRAMES));
  const least = (of: (one: Frames) => number): number => Math.min(...rounds.map(of));
  return {
    frames: FRAMES,
    fps: Math.max(...rounds.map(({ fps }) => fps)),
    scriptMs: {
      median: least(({ scriptMs }) => scriptMs.median),
      p95: least(({ scriptMs }) => scriptMs.p95),
    },
    taskMs: least(({ taskMs }) => taskMs),
  };
}

/** The benchmark runner builds its summary table from this file. */
const FIGURES = '.bench/page.ndjson';

/** Prints a result with its goal, and appends it to the results file. */
export function tell(
  id: string,
  value: number,
  unit: string,
  goal: string,
  met: boolean | null,
): void {
  const verdict = met === null ? '' : met ? 'ok' : 'MISSED';
  mkdirSync('.bench', { recursive: true });
  appendFileSync(FIGURES, `${JSON.stringify({ id, value, unit, goal, verdict })}\n`);
  console.log(
    `${id.padEnd(28)} ${value.toFixed(2).padStart(8)} ${unit.padEnd(4)} ${goal.padEnd(10)} ${verdict}`,
  );
}
