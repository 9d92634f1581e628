/** Tests that grading is asynchronous, can be stopped, and is canceled by a new text. */
import { beforeEach, expect, it } from 'vitest';
import type { LoadedLesson } from '../../../lessons';
import { readLesson } from '../../../lessons';
import type { SampleClassSubmissions } from '../../../lessons/testing/sampleAnswers';
import {
  GRADING_TEST_LESSON,
  createSampleClassSubmissions,
} from '../../../lessons/testing/sampleAnswers';
import {
  gradingStore,
  gradePastedAnswers,
  stopGrading,
  setLessonToGrade,
  setPastedAnswersText,
} from './gradingStore';

let lesson: LoadedLesson;
let submissions: SampleClassSubmissions;

beforeEach(async () => {
  const read = await readLesson(GRADING_TEST_LESSON, 'link');
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  lesson = read.value;
  submissions = await createSampleClassSubmissions();
  setPastedAnswersText(submissions.text);
});

it('keeps the partial results when stopped', async () => {
  const checking = gradePastedAnswers(lesson);
  expect(gradingStore.getState().progress).not.toBeNull();
  stopGrading();
  await checking;
  const { checked, progress } = gradingStore.getState();
  expect(progress).toBeNull();
  expect(checked?.isStopped).toBe(true);
  expect(checked?.answers.length).toBeLessThan(submissions.expected.length);
});

it('discards the results for a text that was replaced', async () => {
  const checking = gradePastedAnswers(lesson);
  setPastedAnswersText('Nothing');
  await checking;
  expect(gradingStore.getState()).toMatchObject({ text: 'Nothing', checked: null, progress: null });
});

it('clears the lesson when the text changes, unless the user chose it', () => {
  const choice = { id: 'a', title: 'A', load: () => Promise.resolve(lesson) };
  setLessonToGrade(choice, false);
  setPastedAnswersText('x');
  expect(gradingStore.getState().lesson).toBeNull();
  setLessonToGrade(choice, true);
  setPastedAnswersText('y');
  expect(gradingStore.getState().lesson).toBe(choice);
});
