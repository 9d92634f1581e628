/** Edits a copy of a built-in lesson, and checks that every step still stops where it did. */
import { expect, it } from 'vitest';
import { finishSceneDryRun, loadBuiltInLesson, readLesson } from '../../../../lessons';
import { unwrap } from '../../../../lessons/testing/loadTestLesson';
import { editDraftScene, findChain, moveDraftScene } from './draftEdits';
import type { LessonDraft } from './lessonDraft';
import {
  draftToLesson,
  lessonToDraft,
  parseLessonDraft,
  serializeLessonDraft,
} from './lessonDraft';
import { addStep, findOwnStart, prepareDeletion, prepareExercise } from './stepEdits';

const whole = lessonToDraft((await loadBuiltInLesson('bully')).lesson);
const steps = findChain(whole, whole.scenes[0]!.key);
const draft = { ...whole, scenes: whole.scenes.slice(0, steps.length + 2) };

async function listEnds(edited: LessonDraft): Promise<Record<string, unknown>> {
  const stored = parseLessonDraft(serializeLessonDraft(edited))!;
  const lesson = draftToLesson(stored, new Map(), { lesson: 'Test', scene: () => 'New' });
  const { scenes } = unwrap(await readLesson(lesson, 'link'));
  return Object.fromEntries(
    scenes.map((one) => [one.scene.title, [finishSceneDryRun(one).until, one.scene.rules]]),
  );
}

const ends = await listEnds(draft);

it.each(steps)('deletes or detaches $title', async (step) => {
  const { [step.title]: _, ...others } = ends;
  expect(await listEnds((await prepareDeletion(draft, step.key))(draft))).toEqual(others);
  expect(await listEnds(editDraftScene(step.key, await findOwnStart(draft, step))(draft))).toEqual(
    ends,
  );
});

it('keeps the later steps if a question moves the end of its scene', async () => {
  const { key, title } = steps[1]!;
  const options = [
    { text: 'Yes', right: true },
    { text: 'No', right: false },
  ];
  const ask = { text: 'Will a node lead?', options };
  const asked = (await prepareExercise(draft, key, { ask, until: { when: 'seated' } }))(draft);
  const { [title]: moved, ...others } = await listEnds(asked);
  expect(moved).not.toEqual(ends[title]);
  expect({ ...others, [title]: ends[title] }).toEqual(ends);
  const unmoved = (await prepareExercise(draft, key, { ask }))(draft);
  expect(findChain(unmoved, key)).toHaveLength(steps.length);
});

it('moves the steps of a run together, and other scenes past them', () => {
  const [next, last] = draft.scenes.slice(steps.length);
  expect(moveDraftScene(steps[2]!.key, 1)(draft).scenes).toEqual([next, ...steps, last]);
  expect(moveDraftScene(next!.key, -1)(draft).scenes).toEqual([next, ...steps, last]);
});

it('gives all steps the scenario that one of them gets', () => {
  const { scenes } = editDraftScene(steps[2]!.key, { scenario: 'raft/old-leader' })(draft);
  expect(scenes.filter(({ scenario }) => scenario === 'raft/old-leader')).toHaveLength(
    steps.length,
  );
});

it('adds a step with rules, and leaves out their empty lines', async () => {
  const added = editDraftScene('new', { rules: ['One.', ''] })(
    addStep(steps[0]!.key, 'new', 9)(draft),
  );
  expect(await listEnds(added)).toEqual({ ...ends, New: [expect.anything(), ['One.']] });
});
