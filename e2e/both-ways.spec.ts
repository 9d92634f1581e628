/**
 * Tests that rendering depends only on the run and the time. In random runs, the cluster view,
 * leader bar and timeline must be identical whether an event is reached by stepping forward,
 * stepping back or jumping.
 */
import type { Page } from 'playwright/test';
import { Conclave } from './support/conclave';
import { expect, SLOW, test } from './support/test';
import { Timeline } from './support/timeline';
import { rememberDrawing } from './support/truth/displayList';
import type { Picture } from './support/truth/picture';
import { pictureOf } from './support/truth/picture';
import { SETTLED_MS, drawWalk, openWalk } from './support/truth/walk';

const RUNS = 6;
/** The number of events to step away and back. */
const STEPS = 5;

test.use({
  alone: true,
  viewport: { width: 1440, height: 1000 },
  contextOptions: { reducedMotion: 'reduce' },
});

async function press(page: Page, key: string, times: number): Promise<void> {
  for (let time = 0; time < times; time += 1) await page.keyboard.press(key);
  await page.clock.runFor(SETTLED_MS);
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
  await page.clock.runFor(SETTLED_MS);
}

test("stepping forward, stepping back and jumping render the same frame", SLOW, async ({ page }) => {
  test.setTimeout(240_000);
  await page.clock.install();
  await rememberDrawing(page);
  const conclave = new Conclave(page);
  await conclave.open();
  const timeline = new Timeline(conclave);
  await timeline.open();
  let run = 0;
  let different = 0;
  for (let number = 0; run < RUNS; number += 1) {
    const walk = await drawWalk(number);
    const event = walk?.run.at(walk.us).at(-1)?.events ?? 0;
    if (walk === null || event < STEPS) continue;
    run += 1;
    await openWalk(conclave, walk);
    await page.keyboard.press('Escape');
    // Show the whole run and simulate ahead, so that the same future is known from every direction.
    await timeline.button('Run').click();
    await press(page, '.', STEPS);
    await press(page, ',', STEPS);
    const here = await conclave.event();
    const backward = await pictureOf(page);
    await press(page, ',', STEPS);
    await press(page, '.', STEPS);
    const forward = await pictureOf(page);
    await jumpTo(page, here);
    const atOnce = await pictureOf(page);
    for (const part of [
      'stage',
      'strip',
      'timeline',
    ] as const satisfies readonly (keyof Picture)[]) {
      expect(forward[part], `${walk.name}: ${part}, forward`).toEqual(backward[part]);
      expect(atOnce[part], `${walk.name}: ${part}, at once`).toEqual(backward[part]);
    }
    await press(page, '.', 2);
    const later = await pictureOf(page);
    if (later.stage.join() !== backward.stage.join()) different += 1;
  }
  // Checks that the comparison is sensitive: two events later, most frames must differ.
  expect(different).toBeGreaterThan(RUNS / 2);
});
