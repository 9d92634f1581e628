/** Tests which scenes of a lesson state their givens, and in which unit their texts give times. */
import { expect, it } from 'vitest';
import { describeInstance, readLesson } from '../../../../lessons';
import { finishSceneDryRun } from '../../../../lessons/sceneDryRun';
import { createSession } from '../../../../session/createSession';
import { needsGivens } from './sceneDisplayRules';

it('hides the givens of narration on request, but never those of a question or a task', async () => {
  const scene = { scenario: 'bully/cs425', until: { atMs: 3 }, givens: false };
  const scenes = [
    { ...scene, title: 'Narration' },
    { ...scene, title: 'Ask', ask: { text: 'Who?', answer: { type: 'node', of: 'leader' } } },
    { ...scene, title: 'Task', task: { text: 'Crash one.', goal: { when: 'crashes' } } },
  ];
  const read = await readLesson({ v: 1, title: 'New', scenes }, 'link');
  if (!read.ok) throw new Error(read.problems[0]?.problem);
  const shown = scenes.map((_, at) => needsGivens({ loaded: read.value, instance: null, at }));
  expect(shown).toEqual([false, true, true]);
});

it('states who starts in an exercise of a plain lesson, and adds nothing to other runs', async () => {
  const scenes = [
    { title: 'Exercise', scenario: 'bully/cs425', until: { atMs: 3 } },
    { title: 'Run', scenario: { v: 2, algorithm: 'bully', nodes: 3 }, until: { atMs: 3 } },
  ];
  const read = await readLesson({ v: 1, title: 'Mixed', scenes }, 'file');
  if (!read.ok) throw new Error(read.problems[0]?.problem);
  const loaded = read.value;
  expect([0, 1].map((at) => needsGivens({ loaded, instance: null, at }))).toEqual([true, false]);
  expect(describeInstance(loaded.scenes[0]!).join(' ')).toContain('Node 6 notices the crash');
  const lengths = loaded.scenes.map((scene) => {
    const run = createSession(scene.scenario, scene.algorithm, undefined, () => []);
    return finishSceneDryRun(scene, run).fill('{{lengthMs}}');
  });
  expect(lengths).toEqual(['3 message delays', '3 ms']);
});
