/** Tests that only the newest grading gives a result, also without IndexedDB. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readActivityText } from '../../../../assignments/activity';
import {
  GRADING_TEST_LESSON,
  createSampleClassSubmissions,
} from '../../../../grading/testing/sampleAnswers';
import { requireValue } from '../../../lib/labels/formatProblems';
import {
  cancelGrading,
  chooseActivity,
  closeActivity,
  gradeInputs,
  gradingStore,
  setInputs,
} from './gradingStore';

const { text, expected } = await createSampleClassSubmissions();

beforeEach(async () => {
  setInputs({ text });
  await chooseActivity(requireValue(await readActivityText(JSON.stringify(GRADING_TEST_LESSON))));
});
afterEach(closeActivity);

it('grades what was pasted before the lesson was chosen', async () => {
  await gradeInputs();
  const { students = [] } = gradingStore.getState().result?.grades ?? {};
  expect(students.map(({ total }) => total === 1)).toEqual(expected.map(({ solved }) => solved));
});

it.each([
  ['is canceled', cancelGrading],
  ['gets another text', () => setInputs({ text: 'Nothing' })],
])('gives no result or error if it %s', async (_, interrupt) => {
  const grading = gradeInputs();
  expect(gradingStore.getState().progress).not.toBeNull();
  interrupt();
  await grading;
  expect(gradingStore.getState()).toMatchObject({ result: null, progress: null, error: '' });
});
