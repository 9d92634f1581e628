/**
 * Tests that rendering depends only on the run and the time. In random runs, the cluster view,
 * leader bar and Steps must be identical whether an event is reached by stepping forward,
 * stepping back or jumping.
 */
import type { Page } from 'playwright/test';
import { listSeeds } from '../../src/lib/testing/testDepth';
import { pressRepeatedly } from '../support/gestures';
import { openRun } from '../support/openRun';
import { GoToDialog } from '../support/playbackPageObject';
import { expect, FULL, test } from '../support/playwrightFixtures';
import { StepsPage } from '../support/stepsPageObject';
import { captureRenderedFrame } from '../support/truth/captureRenderedFrame';
import {
  UI_SETTLE_MS,
  generateRandomRun,
  openRandomRun,
} from '../support/truth/generateAndOpenRandomRuns';

/** In the last run, a stale leader's mark is almost wide enough to be drawn. */
const SEEDS = [...listSeeds(6, 18), 723_232_490];
/**
 * The number of events that the test steps away from the target event before stepping back to it.
 */
const STEPS = 5;

test.use({
  isolatedContext: true,
  viewport: { width: 1440, height: 1000 },
  reducedMotion: 'reduce',
});

async function press(page: Page, key: string, times: number): Promise<void> {
  await pressRepeatedly(page, key, times);
  await page.clock.runFor(UI_SETTLE_MS);
}

test(
  'stepping forward, stepping back and jumping render the same frame',
  FULL,
  async ({ page }) => {
    test.slow();
    await page.clock.install();
    const conclave = await openRun(page);
    let changedRuns = 0;
    for (const seed of SEEDS) {
      const randomRun = await generateRandomRun(seed, STEPS);
      await openRandomRun(conclave, randomRun);
      await page.keyboard.press('Escape');
      await new StepsPage(conclave).open();
      // After playing ahead, Steps shows the same later rows however the target event is reached.
      await press(page, '.', STEPS);
      await press(page, ',', STEPS);
      const event = await conclave.event();
      const backward = await captureRenderedFrame(page);
      await press(page, ',', STEPS);
      await press(page, '.', STEPS);
      const forward = await captureRenderedFrame(page);
      await press(page, 'Home', 1);
      await new GoToDialog(conclave).goToEvent(event);
      await page.clock.runFor(UI_SETTLE_MS);
      const direct = await captureRenderedFrame(page);
      for (const area of ['stage', 'strip', 'steps'] as const) {
        expect(forward[area], `${randomRun.name}: ${area}, forward`).toEqual(backward[area]);
        expect(direct[area], `${randomRun.name}: ${area}, by jumping`).toEqual(backward[area]);
      }
      await press(page, '.', 2);
      const later = await captureRenderedFrame(page);
      if (later.stage.join() !== backward.stage.join()) changedRuns += 1;
    }
    // Guard against a comparison that always passes: most frames must look different two events later.
    expect(changedRuns).toBeGreaterThan(SEEDS.length / 2);
  },
);
