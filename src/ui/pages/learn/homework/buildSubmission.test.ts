/** Tests what a submission says about the questions that the student saw. */
import { expect, it } from 'vitest';
import { loadSampleHomework } from '../../../../grading/testing/sampleHomework';
import { startPreviewWork } from '../../../state/stores/homeworkStore';
import { buildSubmission } from './buildSubmission';

it('marks only the answers to questions whose end was corrected', async () => {
  const scene = {
    scenario: { v: 2, algorithm: 'bully', nodes: 3 },
    until: { atMs: 900 },
    ask: { text: 'Who leads?', answer: { type: 'node', of: 'leader' } },
  };
  const scenes = [
    { ...scene, title: 'Corrected', formerUntil: { atMs: 899 } },
    { ...scene, title: 'Unchanged' },
  ];
  startPreviewWork('s1');
  const { answers } = buildSubmission(await loadSampleHomework({ scenes }));
  expect(answers.map(({ isCorrected }) => isCorrected)).toEqual([true, undefined]);
});
