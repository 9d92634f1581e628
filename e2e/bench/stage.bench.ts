/**
 * Measures the frame cost of the cluster view with five nodes, with services, and with 50 nodes and
 * 500 messages.
 */
import type { Scenario } from '../../src/scenario/types';
import { Conclave } from '../support/conclave';
import { linkTo, momentOf } from '../support/moments';
import { SERVICES, moreOf } from '../support/services';
import { expect, test } from '../support/test';
import type { Frames } from './frames';
import { best, tell, timeFrames } from './frames';

/** Reports all results before asserting any of them. */
function judge(
  name: string,
  figures: Frames,
  goals: { scriptMs: number; taskMs?: number; fps: number | null },
): void {
  const { scriptMs, taskMs, fps } = figures;
  const isFast = scriptMs.median <= goals.scriptMs;
  const isWhole = goals.taskMs === undefined ? null : taskMs <= goals.taskMs;
  const isSmooth = goals.fps === null || fps >= goals.fps;
  tell(`${name}/script median`, scriptMs.median, 'ms', `<= ${goals.scriptMs}`, isFast);
  tell(`${name}/script p95`, scriptMs.p95, 'ms', '', null);
  const most = goals.taskMs === undefined ? '' : `<= ${goals.taskMs}`;
  tell(`${name}/main-thread task`, taskMs, 'ms', most, isWhole);
  tell(
    `${name}/frame rate`,
    fps,
    'fps',
    goals.fps === null ? '' : `>= ${goals.fps}`,
    goals.fps === null ? null : isSmooth,
  );
  expect(isFast, `${name}: script of a frame`).toBe(true);
  expect(isWhole ?? true, `${name}: all of a frame`).toBe(true);
  expect(isSmooth, `${name}: frame rate`).toBe(true);
}

test("five nodes stay within the frame budget", async ({ page }) => {
  await timeFrames(page);
  const conclave = new Conclave(page);
  await conclave.open();
  await conclave.expectPlaying(true);
  judge('stage/raft-5', await best(page), { scriptMs: 1, fps: null });
});

for (const algorithm of SERVICES) {
  test(`${algorithm}: three replicas and five candidates stay within the frame budget`, async ({ page }) => {
    await timeFrames(page);
    const conclave = new Conclave(page);
    await conclave.open(
      await linkTo({ v: 2, algorithm, nodes: 5, seed: '3', ...moreOf(algorithm) }),
    );
    await conclave.expectPlaying(true);
    judge(`stage/${algorithm}-3-5`, await best(page), { scriptMs: 1, taskMs: 16.7, fps: null });
  });
}

test("50 nodes with 500 messages stay within the frame budget", async ({ page }) => {
  // Heartbeats go to 49 followers every 50 ms and take about 250 ms, as do the replies.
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
  const { fragment } = await momentOf(
    scenario,
    ({ us, flights }) => us > 1e6 && flights().length >= 495,
  );
  await timeFrames(page);
  const conclave = new Conclave(page);
  await conclave.open(fragment);
  if ((await conclave.button('All').getAttribute('aria-pressed')) !== 'true') {
    await conclave.button('All').click();
  }
  await conclave.button('Play').click();
  await expect(page.getByText(/^in flight: (4[5-9]|5[0-9])\d large$/)).toBeVisible();
  judge('stage/raft-50-messages-500', await best(page), { scriptMs: 2, fps: 57 });
});

test("two seconds of playback cause no React commits in the cluster view", async ({ page }) => {
  const conclave = new Conclave(page);
  await conclave.open(await linkTo({ v: 2, algorithm: 'raft', nodes: 5, seed: '3' }));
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
  tell('stage/React commits in 2 s', commits, '', '<= 0', commits === 0);
  expect(commits).toBe(0);
});
