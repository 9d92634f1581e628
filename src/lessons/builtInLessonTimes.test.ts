/** Checks that the times in lesson texts are those of the leader bar. */
import { expect, it } from 'vitest';
import { measureRun } from '../measure/measureAtPlayhead';
import { evaluateGoal } from '../session/goals/goalEvaluation';
import { findPlaceholderNames } from './fillMetricPlaceholders';
import { loadBuiltInLesson, loadLessonCatalog, loadPracticeCatalog } from './lessonCatalog';
import { finishSceneDryRun } from './sceneDryRun';

const RELEASED_TIMES = new Set(['downtimeMs', 'leaderlessMs', 'splitBrainMs', 'splitAuthorityMs']);

it('built-in texts use no time that can differ from the leader bar', async () => {
  for (const { id, scenes } of [...(await loadLessonCatalog()), ...(await loadPracticeCatalog())]) {
    const names = findPlaceholderNames(JSON.stringify(scenes));
    expect(
      names.filter((name) => RELEASED_TIMES.has(name)),
      id,
    ).toEqual([]);
  }
});

it('ZooKeeper’s partition states the outage and the overlap that follows it', async () => {
  const { scenes } = await loadBuiltInLesson('zookeeper');
  const play = (title: string) =>
    finishSceneDryRun(scenes.find(({ scene }) => scene.title === title)!);
  const [outage, overlap] = [play('Partitioned leader'), play('The old leader gives up')];
  const { from } = outage;
  const { run, until } = overlap;
  const { outageMs, twoActiveLeadersMs } = measureRun(run, from!, until!);
  expect([outageMs, twoActiveLeadersMs].map(Math.round)).toEqual([488, 160]);
  const answer = outage.scene.scene.ask!.options![outage.options.findIndex(({ met }) => met)]!;
  expect(outage.fill(answer.because!)).toContain('no working leader for 488 ms');
  expect(overlap.fill(overlap.scene.scene.say!)).toContain('two active leaders for 160 ms');
  const goal = { figure: 'twoActiveLeadersMs', atLeast: 100 };
  expect(Math.round(evaluateGoal(run, goal, from!, until!).at!.us / 1000)).toBe(1588);
});

it('the released times keep their values where the leader bar differs', async () => {
  const { scenes } = await loadBuiltInLesson('kubernetes');
  const dryRun = finishSceneDryRun(
    scenes.find(({ scene }) => scene.title === 'Partitioned leader')!,
  );
  expect(dryRun.fill('{{outageMs}}, {{downtimeMs}}, {{leaderlessMs}}')).toBe('3 s, 1 s, 1 s');
});
