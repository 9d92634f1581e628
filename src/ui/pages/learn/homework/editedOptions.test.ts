/** A student's choice after the lecturer has edited the options, on the student's device and in grading. */
import { expect, it } from 'vitest';
import {
  gradeAtOnce,
  loadSampleHomework,
  toSubmissionUrl,
} from '../../../../grading/testing/sampleHomework';
import { findSavedWork, saveWork, startPreviewWork } from '../../../state/stores/homeworkStore';
import { buildSubmission } from './buildSubmission';

/** The correct option starts with 4. */
function load(texts: string[]) {
  const options = texts.map((text) => ({ text, right: text.startsWith('4') }));
  const ask = { text: 'What is a majority of 6 servers?', options };
  const scenario = { v: 2, algorithm: 'raft', nodes: 3, timing: 'textbook' };
  return loadSampleHomework({ scenes: [{ title: 'Majority', textOnly: true, scenario, ask }] });
}

it.each([
  { chosen: 1, edited: ['4', '5'], position: 0, total: 1 },
  { chosen: 0, edited: ['4', '5'], position: undefined, total: 0 },
  { chosen: 0, edited: ['4', '3', '5'], position: 1, total: 0 },
  { chosen: 1, edited: ['2', '3', '4', '5'], position: 2, total: 1 },
  { chosen: 1, edited: ['3', '4 servers', '5'], position: undefined, total: 1 },
  { chosen: 1, edited: ['3', '4 servers', '5', '6'], position: undefined, total: 1 },
  { chosen: 0, edited: ['4.', '3.', '5.'], position: undefined, total: 0 },
  { chosen: 0, edited: ['4 servers', '5', '6'], position: undefined, total: 0 },
])(
  'follows option $chosen of 3, 4, 5 into $edited',
  async ({ chosen, edited, position, total }) => {
    const [before, after] = await Promise.all([load(['3', '4', '5']), load(edited)]);
    startPreviewWork('s1');
    saveWork(before.scenes[0]!, { response: { type: 'choice', value: chosen } });
    expect(findSavedWork(after.scenes[0]!).response?.value).toBe(position);
    const content = toSubmissionUrl(buildSubmission(before));
    const { students } = await gradeAtOnce(after, [{ path: '', content }]);
    const flags = position === undefined ? [{ kind: 'lessonChanged' }] : [];
    expect(students).toMatchObject([{ total, flags }]);
  },
);
