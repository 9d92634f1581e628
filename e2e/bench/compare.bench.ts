/**
 * Measures the frame cost of two and three compared clusters relative to a single one, and whether
 * two fit in one frame.
 */
import { Conclave } from '../support/conclave';
import { linkTo } from '../support/moments';
import { expect, test } from '../support/test';
import type { Frames } from './frames';
import { best, tell, timeFrames } from './frames';

/** The frame budget at 60 fps. */
const FRAME_MS = 1000 / 60;
/** A compared cluster must cost no more than a single one. The limits also allow for shared UI. */
const TIMES_MOST = { 2: 2, 3: 2.5 } as const;

test("two compared clusters run at 60 fps", async ({ page }) => {
  test.slow();
  await timeFrames(page);
  const conclave = new Conclave(page);
  const measure = async (clusters: number): Promise<Frames> => {
    await conclave.openAfresh(await linkTo({ v: 2, algorithm: 'raft', nodes: 5, seed: '3' }));
    if (clusters > 1) {
      await page.keyboard.press('v');
      if (clusters > 2) await conclave.button('Add a third cluster').click();
      await page.getByRole('button', { name: /^Compare Raft with/ }).click();
      await expect(conclave.stage).toHaveCount(clusters);
    }
    await conclave.expectPlaying(true);
    return best(page);
  };
  const alone = await measure(1);
  for (const clusters of [2, 3] as const) {
    const { scriptMs, taskMs, fps } = await measure(clusters);
    const times = taskMs / alone.taskMs;
    const most = TIMES_MOST[clusters];
    const name = `compare/${clusters} clusters`;
    tell(`${name}, relative to one cluster`, times, '', `<= ${most}`, times <= most);
    const ofFrame = taskMs / FRAME_MS;
    const goal = clusters === 2 ? '<= 1' : '';
    tell(`${name}, fraction of a frame`, ofFrame, '', goal, clusters === 2 ? ofFrame <= 1 : null);
    tell(`${name}/script median`, scriptMs.median, 'ms', '', null);
    tell(`${name}/frame rate`, fps, 'fps', '', null);
    expect.soft(times).toBeLessThanOrEqual(most);
    if (clusters === 2) expect.soft(ofFrame).toBeLessThanOrEqual(1);
  }
});
