/** Measures the frame cost of two and three side-by-side clusters, relative to a single cluster. */
import { ConclavePage } from '../support/conclavePageObject';
import { createShareLink } from '../support/runMomentShareLinks';
import { expect, test } from '../support/playwrightFixtures';
import { openForPlayback, warmUpAndMeasure } from './frameTiming';
import { reportTime } from './report';

test.use({ serviceWorkers: 'block' });

test('compared clusters cost no more than separate ones', async ({ context }) => {
  test.slow();
  const link = await createShareLink({
    v: 2,
    algorithm: 'raft',
    nodes: 5,
    seed: '3',
    view: { pace: 50 },
  });
  const measureMs = async (clusters: number): Promise<number> => {
    const page = await context.newPage();
    const conclave = new ConclavePage(page);
    await openForPlayback(page, `./${link}`);
    if (clusters > 1) {
      await page.keyboard.press('v');
      if (clusters > 2) await conclave.button('Add a third cluster').click();
      await page.getByRole('button', { name: /^Compare Raft with/ }).click();
      await expect(conclave.stage).toHaveCount(clusters);
      await conclave.pause();
    }
    const { totalMs } = await warmUpAndMeasure(page);
    await page.close();
    return totalMs;
  };
  const singleMs = await measureMs(1);
  reportTime('frame/2 clusters', await measureMs(2), singleMs, 2);
  reportTime('frame/3 clusters', await measureMs(3), singleMs, 2.5);
});
