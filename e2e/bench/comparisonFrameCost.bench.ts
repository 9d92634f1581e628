/**
 * Measures the rendering time per frame of two and three side-by-side clusters, relative to a
 * single cluster, and checks that two fit in the frame budget.
 */
import { ConclavePage } from '../support/conclavePageObject';
import { createShareLink } from '../support/runMomentShareLinks';
import { expect, test } from '../support/playwrightFixtures';
import type { FrameTimingStats } from './frameTiming';
import { measureFramesBestOfThree, reportBenchmarkResult, installFrameTimer } from './frameTiming';

/** The frame budget at 60 fps. */
const FRAME_MS = 1000 / 60;
/**
 * The limit on frame time for two and three clusters, as a multiple of one cluster's frame time.
 * The limits allow for UI that the clusters share.
 */
const MAX_COST_RATIO = { 2: 2, 3: 2.5 } as const;

test('two compared clusters run at 60 fps', async ({ page }) => {
  test.slow();
  await installFrameTimer(page);
  const conclave = new ConclavePage(page);
  const measure = async (clusters: number): Promise<FrameTimingStats> => {
    await conclave.openWithFullLoad(
      await createShareLink({ v: 2, algorithm: 'raft', nodes: 5, seed: '3' }),
    );
    if (clusters > 1) {
      await page.keyboard.press('v');
      if (clusters > 2) await conclave.button('Add a third cluster').click();
      await page.getByRole('button', { name: /^Compare Raft with/ }).click();
      await expect(conclave.stage).toHaveCount(clusters);
    }
    await conclave.expectPlaying(true);
    return measureFramesBestOfThree(page);
  };
  const single = await measure(1);
  for (const clusters of [2, 3] as const) {
    const { scriptMs, taskMs, fps } = await measure(clusters);
    const ratio = taskMs / single.taskMs;
    const maxRatio = MAX_COST_RATIO[clusters];
    const name = `compare/${clusters} clusters`;
    reportBenchmarkResult(
      `${name}, relative to one cluster`,
      ratio,
      '',
      `<= ${maxRatio}`,
      ratio <= maxRatio,
    );
    const frameShare = taskMs / FRAME_MS;
    const goal = clusters === 2 ? '<= 1' : '';
    reportBenchmarkResult(
      `${name}, fraction of a frame`,
      frameShare,
      '',
      goal,
      clusters === 2 ? frameShare <= 1 : null,
    );
    reportBenchmarkResult(`${name}/script median`, scriptMs.median, 'ms', '', null);
    reportBenchmarkResult(`${name}/frame rate`, fps, 'fps', '', null);
    expect.soft(ratio).toBeLessThanOrEqual(maxRatio);
    if (clusters === 2) expect.soft(frameShare).toBeLessThanOrEqual(1);
  }
});
