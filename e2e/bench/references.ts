/** Fixed work that shares no code with the app, and shows how fast this machine and browser are. */
import type { Browser } from 'playwright/test';
import { MEASURED_FRAMES, measureFrames } from './frameTiming';
import { median } from './report';

/** Runs in the page. */
async function moveCircles(frames: number): Promise<void> {
  const groups = [...document.querySelectorAll('g')];
  for (let frame = 0; frame < frames; frame++) {
    await new Promise(requestAnimationFrame);
    for (const [index, group] of groups.entries())
      group.setAttribute('transform', `translate(${frame} ${12 * index})`);
  }
}

/** Returns the CPU time of a frame in a page that only moves 50 labeled circles. */
export async function measureReferenceFrameMs(browser: Browser): Promise<number> {
  const page = await browser.newPage();
  const circles = '<g><circle r="5" /><text>node</text></g>'.repeat(50);
  await page.setContent(`<svg width="800" height="600">${circles}</svg>`);
  const { totalMs } = await measureFrames(page, () => page.evaluate(moveCircles, MEASURED_FRAMES));
  await page.close();
  return totalMs;
}

/** Runs in the page. */
function timeSorting(): number {
  const fromMs = performance.now();
  Array.from({ length: 100_000 }, (_, at) => Math.sin(at)).sort((a, b) => a - b);
  return performance.now() - fromMs;
}

/** Returns the time that an empty page takes to sort 100,000 numbers. */
export async function measureReferenceTaskMs(browser: Browser): Promise<number> {
  const page = await browser.newPage();
  const times: number[] = [];
  for (let round = 0; round < 9; round++) times.push(await page.evaluate(timeSorting));
  await page.close();
  return median(times);
}
