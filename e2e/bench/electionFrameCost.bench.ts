/**
 * Measures the frames of the first election and the heartbeats after it, for Raft, the services and the workloads.
 * If BENCH_BASELINE is the `dist` folder of another build, the two builds take turns to draw the same moments.
 */
import type { Scenario } from '../../src/scenario/types';
import { expect, test } from '../support/playwrightFixtures';
import { createShareLink } from '../support/runMomentShareLinks';
import {
  COORDINATION_SERVICE_ALGORITHMS,
  getCoordinationServiceTestSettings,
} from '../support/serviceTestSettings';
import type { FrameCost } from './frameTiming';
import {
  BASELINE,
  measurePlayback,
  openBaseline,
  openForPlayback,
  playFrames,
  readDrawnUs,
  WARM_UP_FRAMES,
} from './frameTiming';
import { measureReferenceFrameMs } from './references';
import { reportResult, reportTime } from './report';

const ROUNDS = 3;
/** A rule that restyles the whole page raises the share to more than half. */
const MAX_STYLE_SHARE = 0.2;
/** Builds may reach the chosen speed a few frames apart. */
const MAX_DRIFT_US = 3000;

type Case = readonly [title: string, scenario: Partial<Scenario>, maxRatio: number];

const CASES: readonly Case[] = [
  ['5 nodes', {}, 5],
  ['50 nodes', { nodes: 50 }, 12],
  ...COORDINATION_SERVICE_ALGORITHMS.map((algorithm): Case => [
    algorithm,
    { algorithm, ...getCoordinationServiceTestSettings(algorithm) },
    6,
  ]),
  ...['payments', 'orchestrator', 'register'].map((kind): Case => [
    kind,
    { workload: { kind } },
    6,
  ]),
];

test.use({ serviceWorkers: 'block' });

const average = (costs: readonly FrameCost[], part: keyof FrameCost): number =>
  costs.reduce((sum, cost) => sum + cost[part], 0) / costs.length;

for (const [title, scenario, maxRatio] of CASES) {
  test(`an election with ${title}`, async ({ browser, page }) => {
    test.slow();
    const name = `frame/${title}`;
    const link = await createShareLink({
      v: 2,
      algorithm: 'raft',
      nodes: 5,
      seed: '3',
      view: { pace: 50 },
      ...scenario,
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
    reportTime(name, ms, await measureReferenceFrameMs(browser), maxRatio);
    reportResult(`${name}, share of style`, average(ours, 'styleMs') / ms, '', MAX_STYLE_SHARE);
  });
}
