/**
 * A title that names a status must agree with the leader bar.
 * @module-tag full
 */
import { expect, it } from 'vitest';
import { loadLessonCatalog } from '../lessons/lessonCatalog';
import { loadBuiltInSolutions } from '../lessons/testing/loadBuiltInSolutions';
import { loadScenarioLibrary } from '../scenario/library/scenarioLibrary';
import { runToEnd } from '../session/runToEnd';
import type { RunView } from '../session/types';

const findNamedStatus = (title: string): string | undefined =>
  /split brain|stale leader/.exec(title.toLowerCase())?.[0];

function findWorstStatus({ statusChanges }: RunView): string {
  if (statusChanges.some(({ conflicting }) => conflicting.length > 0)) return 'split brain';
  return statusChanges.some(({ stale }) => stale.length > 0) ? 'stale leader' : 'neither';
}

it('library scenarios show the status in their title', async () => {
  expect.hasAssertions();
  for (const { id, title, load } of await loadScenarioLibrary()) {
    if (!findNamedStatus(title)) continue;
    const loaded = load();
    if (!loaded.ok) throw new Error(`${id} does not load`);
    const run = runToEnd(loaded.value.scenario, loaded.value.algorithm, () => []);
    expect.soft(findWorstStatus(run), `${id}: ${title}`).toBe(findNamedStatus(title));
  }
});

it('lesson scenes show the status in their title', async () => {
  expect.hasAssertions();
  for (const { id, scenes, load } of await loadLessonCatalog()) {
    if (!scenes.some(({ title }) => findNamedStatus(title))) continue;
    const lesson = await load();
    const solutions = await loadBuiltInSolutions(id, lesson);
    for (const {
      scene: { title },
      scenario,
      algorithm,
    } of lesson.scenes) {
      if (!findNamedStatus(title)) continue;
      const commands = [...(scenario.commands ?? []), ...(solutions.get(title) ?? [])];
      const run = runToEnd({ ...scenario, commands }, algorithm, () => []);
      expect.soft(findWorstStatus(run), `${id}: ${title}`).toBe(findNamedStatus(title));
    }
  }
});
