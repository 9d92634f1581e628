/**
 * Measures a frame of Compare all five during its elections, relative to one cluster's first election.
 * If BENCH_BASELINE is the `dist` folder of another build, that build draws the one cluster.
 */
import { ComparisonPage } from '../support/comparisonPageObject';
import { ConclavePage } from '../support/conclavePageObject';
import { createShareLink } from '../support/runMomentShareLinks';
import { test } from '../support/playwrightFixtures';
import {
  BASELINE,
  measurePlayback,
  openBaseline,
  openForPlayback,
  playFrames,
  WARM_UP_FRAMES,
} from './frameTiming';
import { reportResult, reportTime } from './report';

const ROUNDS = 3;

test.use({ serviceWorkers: 'block' });

test('five compared clusters cost less than separate ones', async ({ browser, page }) => {
  test.slow();
  const link = await createShareLink({
    v: 2,
    algorithm: 'raft',
    nodes: 5,
    seed: '3',
    view: { pace: 50 },
  });
  const single = await browser.newPage();
  if (BASELINE) await openBaseline(single, link);
  else await openForPlayback(single, `./${link}`);
  await openForPlayback(page, `./${link}`);
  const conclave = new ConclavePage(page);
  await new ComparisonPage(conclave).openAllFive();
  await page.getByRole('button', { name: /^Speed/ }).click();
  await page.getByRole('menuitemradio', { name: /^20× slower/ }).click();
  for (const one of [single, page]) await playFrames(one, WARM_UP_FRAMES);
  let [fiveMs, singleMs] = [0, 0];
  for (let round = 1; round <= ROUNDS; round++) {
    const [five, one] = [await measurePlayback(page), await measurePlayback(single)];
    reportResult(`frame/5 clusters, to one, pair ${round}`, five.totalMs / one.totalMs, '');
    fiveMs += five.totalMs / ROUNDS;
    singleMs += one.totalMs / ROUNDS;
  }
  await single.close();
  reportTime('frame/5 clusters', fiveMs, singleMs, 4);
});
