/**
 * Measures the frame cost of the cluster view with five nodes, with services, and with 50 nodes and
 * 500 messages.
 */
import type { Scenario } from '../../src/scenario/types';
import { ConclavePage } from '../support/conclavePageObject';
import { createShareLink, findFirstMatchingMoment } from '../support/runMomentShareLinks';
import {
  COORDINATION_SERVICE_ALGORITHMS,
  getCoordinationServiceTestSettings,
} from '../support/serviceTestSettings';
import { expect, test } from '../support/playwrightFixtures';
import type { FrameTimingStats } from './frameTiming';
import { measureFramesBestOfThree, reportBenchmarkResult, installFrameTimer } from './frameTiming';

/**
 * Reports every benchmark result before asserting, so that one missed goal does not hide the other
 * results.
 */
function checkFrameGoals(
  name: string,
  stats: FrameTimingStats,
  goals: { scriptMs: number; taskMs?: number; fps: number | null },
): void {
  const { scriptMs, taskMs, fps } = stats;
  const isFast = scriptMs.median <= goals.scriptMs;
  const isTaskWithinGoal = goals.taskMs === undefined ? null : taskMs <= goals.taskMs;
  const isSmooth = goals.fps === null || fps >= goals.fps;
  reportBenchmarkResult(
    `${name}/script median`,
    scriptMs.median,
    'ms',
    `<= ${goals.scriptMs}`,
    isFast,
  );
  reportBenchmarkResult(`${name}/script p95`, scriptMs.p95, 'ms', '', null);
  const taskGoal = goals.taskMs === undefined ? '' : `<= ${goals.taskMs}`;
  reportBenchmarkResult(`${name}/main-thread task`, taskMs, 'ms', taskGoal, isTaskWithinGoal);
  reportBenchmarkResult(
    `${name}/frame rate`,
    fps,
    'fps',
    goals.fps === null ? '' : `>= ${goals.fps}`,
    goals.fps === null ? null : isSmooth,
  );
  expect(isFast, `${name}: script of a frame`).toBe(true);
  expect(isTaskWithinGoal ?? true, `${name}: all of a frame`).toBe(true);
  expect(isSmooth, `${name}: frame rate`).toBe(true);
}

test('five nodes stay within the frame budget', async ({ page }) => {
  await installFrameTimer(page);
  const conclave = new ConclavePage(page);
  await conclave.open();
  await conclave.expectPlaying(true);
  checkFrameGoals('stage/raft-5', await measureFramesBestOfThree(page), { scriptMs: 1, fps: null });
});

for (const algorithm of COORDINATION_SERVICE_ALGORITHMS) {
  test(`${algorithm}: three replicas and five candidates stay within the frame budget`, async ({
    page,
  }) => {
    await installFrameTimer(page);
    const conclave = new ConclavePage(page);
    await conclave.open(
      await createShareLink({
        v: 2,
        algorithm,
        nodes: 5,
        seed: '3',
        ...getCoordinationServiceTestSettings(algorithm),
      }),
    );
    await conclave.expectPlaying(true);
    checkFrameGoals(`stage/${algorithm}-3-5`, await measureFramesBestOfThree(page), {
      scriptMs: 1,
      taskMs: 16.7,
      fps: null,
    });
  });
}

test('50 nodes with 500 messages stay within the frame budget', async ({ page }) => {
  // The leader sends heartbeats to 49 followers every 50 ms. Each heartbeat and each reply is in
  // flight for about 250 ms.
  const scenario: Scenario = {
    v: 2,
    algorithm: 'raft',
    nodes: 50,
    seed: '1',
    params: { electionTimeoutMs: [5000, 6000], heartbeatMs: 50 },
    network: { delayMs: [254, 256] },
    initial: { leader: 'n1' },
    view: { messages: 'all', pace: 50 },
  };
  const { fragment } = await findFirstMatchingMoment(
    scenario,
    ({ us, flights }) => us > 1e6 && flights().length >= 495,
  );
  await installFrameTimer(page);
  const conclave = new ConclavePage(page);
  await conclave.open(fragment);
  await conclave.chooseFromMenu('Label every message');
  await conclave.button('Play').click();
  await conclave.revealMenuItem('Label every message');
  await expect(page.getByText(/^Messages \((4[5-9]|5[0-9])\d in flight\)$/)).toBeVisible();
  await conclave.menuItem('Label every message').click();
  checkFrameGoals('stage/raft-50-messages-500', await measureFramesBestOfThree(page), {
    scriptMs: 2,
    fps: 57,
  });
});

test('two seconds of playback cause no React commits in the cluster view', async ({ page }) => {
  const conclave = new ConclavePage(page);
  await conclave.open(await createShareLink({ v: 2, algorithm: 'raft', nodes: 5, seed: '3' }));
  await conclave.expectPlaying(true);
  const commits = await conclave.stage.evaluate(async (svg) => {
    // React stores the props of the last commit on each DOM element.
    const props = (): unknown => {
      const key = Object.keys(svg).find((name) => name.startsWith('__reactProps$'));
      if (key === undefined) throw new Error('React did not render the stage');
      return Reflect.get(svg, key);
    };
    let last = props();
    let changes = 0;
    const from = performance.now();
    while (performance.now() - from < 2000) {
      await new Promise(requestAnimationFrame);
      if (props() !== last) changes += 1;
      last = props();
    }
    return changes;
  });
  reportBenchmarkResult('stage/React commits in 2 s', commits, '', '<= 0', commits === 0);
  expect(commits).toBe(0);
});
