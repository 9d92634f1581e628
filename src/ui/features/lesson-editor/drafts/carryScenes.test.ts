/**
 * Tests that the scenes of built-in lessons still play after a fault of their run is moved or removed.
 *
 * @module-tag full
 */
import { expect, it } from 'vitest';
import type { Command } from '../../../../engine/protocol';
import { finishSceneDryRun, loadBuiltInLesson, readLesson } from '../../../../lessons';
import { recordCrashAtStop } from '../../../../lessons/testing/crashAtStop';
import { createSession } from '../../../../session/createSession';
import {
  listCommands,
  moveCommand,
  removeCommand,
} from '../../../../session/commands/editCommands';
import { carryScenes } from './carryScenes';
import { editDraftScene, findChain } from './draftEdits';
import {
  draftToLesson,
  lessonToDraft,
  parseLessonDraft,
  serializeLessonDraft,
} from './lessonDraft';

const NAMES = { lesson: 'Lesson', scene: String };

it.each(['bully', 'raft', 'course/1-start-here'])(
  'every scene of %s has a start and an end after each edit',
  async (id) => {
    const loaded = await loadBuiltInLesson(id);
    const draft = lessonToDraft(loaded.lesson);
    const failures: string[] = [];
    let edits = 0;
    for (const [at, { scene, scenario, algorithm }] of loaded.scenes.entries()) {
      if (scene.continues || scene.vary || scene.sameRunAs) continue;
      const scenes = findChain(draft, draft.scenes[at]!.key);
      const run = createSession(scenario, algorithm);
      const last = run.commands.at(-1);
      if (last === undefined) continue;
      const versions: Record<string, readonly Command[]> = {
        same: listCommands(run),
        earlier: moveCommand(run, last.index, Math.floor(last.us / 2), () => false),
        later: moveCommand(run, 0, run.commands[0]!.us + 20_000, () => true),
        removed: removeCommand(run, last.index),
      };
      for (const [name, commands] of Object.entries(versions)) {
        edits++;
        const changes = await carryScenes(scenes, { ...scenario, commands });
        const edited = [...changes].reduce(
          (now, [key, change]) => editDraftScene(key, change)(now),
          { title: '', scenes },
        );
        const read = await readLesson(draftToLesson(edited, new Map(), NAMES), 'link');
        const fail = (why: string): number => failures.push(`${scene.title}, ${name}: ${why}`);
        if (!read.ok) fail(read.problems[0]!.problem);
        for (const [step, one] of (read.ok ? read.value.scenes : []).entries()) {
          const { missing, from, until } = finishSceneDryRun(one);
          if (missing !== null) fail(missing.why);
          if (name !== 'same') continue;
          const before = finishSceneDryRun(loaded.scenes[at + step]!);
          expect([from, until, edited.scenes[step]!.stop]).toEqual([
            before.from,
            before.until,
            undefined,
          ]);
        }
      }
    }
    expect(failures).toEqual([]);
    expect(edits).toBeGreaterThan(0);
  },
);

it('flags a question whose correct option has changed, also in the stored draft', async () => {
  const crash = { atMs: 100, do: 'crash', node: 'n3' } as const;
  const run = { v: 2, algorithm: 'bully', nodes: 3, initial: { leader: 'n3' } } as const;
  const options = ['n1', 'n2'].map((node) => ({
    text: node,
    right: { when: 'seated', node } as const,
  }));
  const scene = {
    key: 'a',
    title: '',
    scenario: { ...run, commands: [crash] },
    from: { atMs: 50 },
    until: { when: 'seated' },
    ask: { text: 'Who?', options },
  } as const;
  const commands = [crash, { ...crash, node: 'n2' }];
  const changes = await carryScenes([scene], { ...run, commands });
  const edited = editDraftScene('a', changes.get('a')!)({ title: '', scenes: [scene] });
  expect(parseLessonDraft(serializeLessonDraft(edited))!.scenes).toMatchObject([
    { until: scene.until, stop: 'answer' },
  ]);
});

it('keeps the ends at a step that shares its instant with the next fault', async () => {
  const { scenario, stop } = await recordCrashAtStop();
  const atMs = stop.us / 1000;
  const scenes = [{ events: 1 }, { commands: 0 }].map((count, at) => ({
    key: String(at),
    title: '',
    scenario,
    until: { atMs, ...count },
  }));
  const commands = [...scenario.commands!, { atMs: 5, do: 'clock', node: 'n4', ppm: 1 } as const];
  const changes = await carryScenes(scenes, { ...scenario, commands });
  expect([...changes.values()]).toMatchObject(
    scenes.map(({ until }) => ({ until, stop: undefined })),
  );
});
