/** Tests that grading is asynchronous, can be stopped, and is canceled by a new text. */
import { beforeEach, expect, it } from 'vitest';
import type { LoadedLesson } from '../../../lessons';
import { readLesson } from '../../../lessons';
import type { ClassSubmissions } from '../../../lessons/testing/sampleAnswers';
import {
  GRADING_TEST_LESSON,
  createClassSubmissions,
} from '../../../lessons/testing/sampleAnswers';
import {
  answersStore,
  gradePastedAnswers,
  stopGrading,
  setAnswersLesson,
  setAnswersText,
} from './answersStore';

let lesson: LoadedLesson;
let submissions: ClassSubmissions;

beforeEach(async () => {
  const read = await readLesson(GRADING_TEST_LESSON, 'link');
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  lesson = read.value;
  submissions = await createClassSubmissions();
  setAnswersText(submissions.text);
});

it('keeps the partial results when stopped', async () => {
  const checking = gradePastedAnswers(lesson);
  expect(answersStore.getState().progress).not.toBeNull();
  stopGrading();
  await checking;
  const { checked, progress } = answersStore.getState();
  expect(progress).toBeNull();
  expect(checked?.isStopped).toBe(true);
  expect(checked?.answers.length).toBeLessThan(submissions.expected.length);
});

it('discards the results for a text that was replaced', async () => {
  const checking = gradePastedAnswers(lesson);
  setAnswersText('Nothing');
  await checking;
  expect(answersStore.getState()).toMatchObject({ text: 'Nothing', checked: null, progress: null });
});

it('clears the lesson when the text changes, unless the user chose it', () => {
  const choice = { id: 'a', title: 'A', load: () => Promise.resolve(lesson) };
  setAnswersLesson(choice, false);
  setAnswersText('x');
  expect(answersStore.getState().lesson).toBeNull();
  setAnswersLesson(choice, true);
  setAnswersText('y');
  expect(answersStore.getState().lesson).toBe(choice);
});
