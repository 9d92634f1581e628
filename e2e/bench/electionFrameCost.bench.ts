/**
 * Measures the frames of Raft's first election and the heartbeats after it. If BENCH_BASELINE is the
 * `dist` folder of another build, the two builds take turns to draw the same moments.
 */
import type { Page } from 'playwright/test';
import { expect, test } from '../support/playwrightFixtures';
import { createShareLink } from '../support/runMomentShareLinks';
import type { FrameCost } from './frameTiming';
import {
  BASELINE,
  measurePlayback,
  openBaseline,
  openForPlayback,
  playFrames,
  WARM_UP_FRAMES,
} from './frameTiming';
import { measureReferenceFrameMs } from './references';
import { reportResult, reportTime } from './report';

const ROUNDS = 3;
/** A rule that restyles the whole page raises the share to more than half. */
const MAX_STYLE_SHARE = 0.2;
const MAX_RATIO = { 5: 5, 50: 12 } as const;
/** Builds may reach the chosen speed a few frames apart. */
const MAX_DRIFT_US = 3000;

test.use({ serviceWorkers: 'block' });

const readDrawnUs = async (page: Page): Promise<number> =>
  Number(await page.locator('svg[data-us]').getAttribute('data-us'));

const average = (costs: readonly FrameCost[], part: keyof FrameCost): number =>
  costs.reduce((sum, cost) => sum + cost[part], 0) / costs.length;

for (const nodes of [5, 50] as const) {
  test(`an election among ${nodes} nodes`, async ({ browser, page }) => {
    test.slow();
    const name = `frame/${nodes} nodes`;
    const link = await createShareLink({
      v: 2,
      algorithm: 'raft',
      nodes,
      seed: '3',
      view: { pace: 50 },
    });
    await openForPlayback(page, `./${link}`);
    await playFrames(page, WARM_UP_FRAMES);
    const baseline = BASELINE ? await openBaseline(await browser.newPage(), link) : null;
    if (baseline) await playFrames(baseline, WARM_UP_FRAMES);
    const ours: FrameCost[] = [];
    const theirs: FrameCost[] = [];
    for (let round = 1; round <= ROUNDS; round++) {
      const cost = await measurePlayback(page);
      ours.push(cost);
      if (baseline === null) continue;
      const other = await measurePlayback(baseline);
      theirs.push(other);
      const driftUs = (await readDrawnUs(page)) - (await readDrawnUs(baseline));
      expect(Math.abs(driftUs), 'both builds drew the same moments').toBeLessThan(MAX_DRIFT_US);
      reportResult(`${name}, to baseline, pair ${round}`, cost.totalMs / other.totalMs, '');
    }
    const ms = average(ours, 'totalMs');
    if (baseline !== null) {
      await baseline.close();
      reportResult(`${name}, baseline`, average(theirs, 'totalMs'), 'ms');
      reportResult(`${name}, to baseline`, ms / average(theirs, 'totalMs'), '');
    }
    reportTime(name, ms, await measureReferenceFrameMs(browser), MAX_RATIO[nodes]);
    reportResult(`${name}, share of style`, average(ours, 'styleMs') / ms, '', MAX_STYLE_SHARE);
  });
}
