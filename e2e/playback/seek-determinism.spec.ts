/**
 * Tests that rendering depends only on the run and the time. In random runs, the cluster view,
 * leader bar and timeline must be identical whether an event is reached by stepping forward,
 * stepping back or jumping.
 */
import type { Page } from 'playwright/test';
import { ConclavePage } from '../support/conclavePageObject';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { TimelinePage } from '../support/timelinePageObject';
import { recordCanvasCalls } from '../support/truth/canvasRecorder';
import type { SerializedRenderedFrame } from '../support/truth/captureRenderedFrame';
import { captureRenderedFrame } from '../support/truth/captureRenderedFrame';
import {
  UI_SETTLE_MS,
  generateRandomRun,
  openRandomRun,
} from '../support/truth/generateAndOpenRandomRuns';

const RUNS = 6;
/**
 * The number of events that the test steps away from the target event before stepping back to it.
 */
const STEPS = 5;

test.use({
  isolatedContext: true,
  viewport: { width: 1440, height: 1000 },
  contextOptions: { reducedMotion: 'reduce' },
});

async function press(page: Page, key: string, times: number): Promise<void> {
  for (let time = 0; time < times; time += 1) await page.keyboard.press(key);
  await page.clock.runFor(UI_SETTLE_MS);
}

/** Jumps from the start of the run to the given event. */
async function jumpTo(page: Page, event: number): Promise<void> {
  await press(page, 'Home', 1);
  await page.keyboard.press('g');
  await page
    .getByRole('dialog', { name: 'Go to' })
    .getByRole('textbox', { name: 'Event' })
    .fill(String(event));
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog', { name: 'Go to' })).toHaveCount(0);
  await page.clock.runFor(UI_SETTLE_MS);
}

test(
  'stepping forward, stepping back and jumping render the same frame',
  FULL,
  async ({ page }) => {
    test.setTimeout(240_000);
    await page.clock.install();
    await recordCanvasCalls(page);
    const conclave = new ConclavePage(page);
    await conclave.open();
    const timeline = new TimelinePage(conclave);
    await timeline.open();
    let run = 0;
    let different = 0;
    for (let number = 0; run < RUNS; number += 1) {
      const randomRun = await generateRandomRun(number);
      const event = randomRun?.run.at(randomRun.us).at(-1)?.events ?? 0;
      if (randomRun === null || event < STEPS) continue;
      run += 1;
      await openRandomRun(conclave, randomRun);
      await page.keyboard.press('Escape');
      // Zoom out to the whole run and simulate ahead first. The timeline then shows the same future
      // events however the target event is reached.
      await timeline.button('Run').click();
      await press(page, '.', STEPS);
      await press(page, ',', STEPS);
      const here = await conclave.event();
      const backward = await captureRenderedFrame(page);
      await press(page, ',', STEPS);
      await press(page, '.', STEPS);
      const forward = await captureRenderedFrame(page);
      await jumpTo(page, here);
      const direct = await captureRenderedFrame(page);
      for (const area of [
        'stage',
        'strip',
        'timeline',
      ] as const satisfies readonly (keyof SerializedRenderedFrame)[]) {
        expect(forward[area], `${randomRun.name}: ${area}, forward`).toEqual(backward[area]);
        expect(direct[area], `${randomRun.name}: ${area}, at once`).toEqual(backward[area]);
      }
      await press(page, '.', 2);
      const later = await captureRenderedFrame(page);
      if (later.stage.join() !== backward.stage.join()) different += 1;
    }
    // Guard against a comparison that always passes: most frames must look different two events
    // later.
    expect(different).toBeGreaterThan(RUNS / 2);
  },
);
