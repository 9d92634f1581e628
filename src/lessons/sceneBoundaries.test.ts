/** Tests that a scene can start and end at any position, also inside an instant. */
import { expect, it } from 'vitest';
import { RUN_START } from '../measure/statusHistory';
import { createSession } from '../session/createSession';
import { seekSessionToPosition } from '../session/seekSessionToPosition';
import { openHeldRun, playMoves } from '../session/testing/playMoves';
import { detachStep } from './detachStep';
import { findSceneEnd } from './evaluateSceneProgress';
import { convertUserCommandsToScript } from './readLesson';
import { toSceneBoundary } from './sceneBoundaries';
import { finishSceneDryRun } from './sceneDryRun';
import { recordCrashAtStop } from './testing/crashAtStop';
import { ask, listProblems, loadScene, loadScenes } from './testing/loadTestLesson';

const { scenario, stop } = await recordCrashAtStop();
const atMs = stop.us / 1000;

it('finds every position among held moves again', async () => {
  const run = await openHeldRun();
  playMoves(run, 'timeout n2, deliver n2>n1, crash n3, deliver n2>n3, deliver n1>n2');
  const held = convertUserCommandsToScript(run.toScenario());
  for (let event = 1; event < run.trace.length; event++) {
    const [from, until] = [event, event + 1].map((one) => ({ event: one, us: 0 }));
    const scene = await loadScene({
      scenario: held,
      from: toSceneBoundary(run, RUN_START, from!),
      until: toSceneBoundary(run, from!, until!),
      ...ask('node', 'leader'),
    });
    expect(finishSceneDryRun(scene)).toMatchObject({ from, until });
  }
});

it('ends before a command, after the step that shares its instant', async () => {
  const scene = await loadScene({ scenario, until: { atMs, commands: 0 } });
  const dryRun = finishSceneDryRun(scene);
  expect(dryRun.until).toEqual(stop);
  expect(dryRun.fill('{{oldLeader}}, then {{leader}}')).toBe('n4, then n3');
  const played = createSession(scene.scenario, scene.algorithm);
  played.seekUs(stop.us);
  expect(findSceneEnd(played, scene.scene, RUN_START)).toEqual(stop);
});

it('ends where the playhead can rest if the command opens its instant', async () => {
  const scene = await loadScene({ scenario, until: { atMs: 100, commands: 0 } });
  const { until } = finishSceneDryRun(scene);
  const played = createSession(scene.scenario, scene.algorithm);
  played.computeTo(100_000, Infinity);
  seekSessionToPosition(played, until!);
  expect(played.trace.kind(until!.event)).toBe('command');
  expect(played.playhead).toEqual(until);
  expect(findSceneEnd(played, scene.scene, RUN_START)).toEqual(until);
});

it('detaches a step that starts inside an instant late in a long run', async () => {
  const commands = ['n1', 'n2'].map((node) => ({ atMs: 70_000, do: 'crash', node }));
  const { scenes } = await loadScenes(
    { scenario: { ...scenario, commands }, from: { atMs: 69_000 }, until: { when: 'crashes' } },
    { continues: true, until: { when: 'crashes' } },
  );
  const { from, until } = finishSceneDryRun(scenes[1]!);
  expect(finishSceneDryRun(await loadScene(detachStep(scenes[1]!)))).toMatchObject({ from, until });
});

it.each([
  [{ from: { atMs, commands: 0 } }, /from\.commands: Only an end/],
  [{ until: { atMs, events: 1, commands: 0 } }, /until: A time cannot have both/],
  [{ until: { atMs, events: -1 } }, /until\.events/],
])('rejects %j', async (range, problem) => {
  expect(await listProblems({ scenario, ...range })).toMatch(problem);
});
