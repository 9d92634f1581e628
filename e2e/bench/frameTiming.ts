/**
 * Measures the cost of a frame: script time in the frame loop, total main-thread time and the
 * resulting frame rate.
 */
import { appendFileSync, mkdirSync } from 'node:fs';
import type { Page } from 'playwright/test';

/** The measurements for one period of playback. */
export interface FrameTimingStats {
  readonly frames: number;
  readonly fps: number;
  /** Wall-clock script time per frame. */
  readonly scriptMs: { readonly median: number; readonly p95: number };
  /** The average main-thread time per frame, including script, style, layout and paint. */
  readonly taskMs: number;
}

interface FrameSamples {
  readonly took: number[];
  readonly at: number[];
}

/** Times every animation frame. Call before opening the page. */
export async function installFrameTimer(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const counted: FrameSamples = { took: [], at: [] };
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

async function createTaskDurationReader(page: Page): Promise<() => Promise<number>> {
  const client = await page.context().newCDPSession(page);
  await client.send('Performance.enable');
  return async () => {
    const { metrics } = await client.send('Performance.getMetrics');
    return metrics.find(({ name }) => name === 'TaskDuration')?.value ?? NaN;
  };
}

/** Measures `frames` frames of playback after a warm-up. */
export async function measureFrames(page: Page, frames: number): Promise<FrameTimingStats> {
  const task = await createTaskDurationReader(page);
  const getFrameCount = (): Promise<number> =>
    page.evaluate(() => (window as unknown as { counted: FrameSamples }).counted.took.length);
  const waitForFrames = async (count: number): Promise<void> => {
    await page.waitForFunction(
      (wanted) => (window as unknown as { counted: FrameSamples }).counted.took.length >= wanted,
      count,
      { polling: 250, timeout: 60_000 },
    );
  };
  await waitForFrames((await getFrameCount()) + 60);
  const first = await getFrameCount();
  const before = await task();
  await waitForFrames(first + frames);
  const after = await task();
  const { took, at } = await page.evaluate((from) => {
    const { counted } = window as unknown as { counted: FrameSamples };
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

const FRAMES_PER_ROUND = 300;

/**
 * Measures three times and keeps the best value of each metric, because other load on the machine
 * can only make results worse.
 */
export async function measureFramesBestOfThree(page: Page): Promise<FrameTimingStats> {
  const rounds: FrameTimingStats[] = [];
  for (let round = 0; round < 3; round += 1)
    rounds.push(await measureFrames(page, FRAMES_PER_ROUND));
  const getMin = (of: (one: FrameTimingStats) => number): number => Math.min(...rounds.map(of));
  return {
    frames: FRAMES_PER_ROUND,
    fps: Math.max(...rounds.map(({ fps }) => fps)),
    scriptMs: {
      median: getMin(({ scriptMs }) => scriptMs.median),
      p95: getMin(({ scriptMs }) => scriptMs.p95),
    },
    taskMs: getMin(({ taskMs }) => taskMs),
  };
}

/** The benchmark runner builds its summary table from this file. */
const RESULTS_FILE = '.bench/page.ndjson';

/** Prints a result with its goal, and appends it to the results file. */
export function reportBenchmarkResult(
  id: string,
  value: number,
  unit: string,
  goal: string,
  met: boolean | null,
): void {
  const verdict = met === null ? '' : met ? 'ok' : 'MISSED';
  mkdirSync('.bench', { recursive: true });
  appendFileSync(RESULTS_FILE, `${JSON.stringify({ id, value, unit, goal, verdict })}\n`);
  console.log(
    `${id.padEnd(28)} ${value.toFixed(2).padStart(8)} ${unit.padEnd(4)} ${goal.padEnd(10)} ${verdict}`,
  );
}
