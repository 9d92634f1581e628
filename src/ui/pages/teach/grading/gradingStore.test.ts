/** Tests which inputs and variants give the result, also without IndexedDB. */
import { strToU8, zipSync } from 'fflate';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readActivityText, toLessonActivity } from '../../../../assignments/activity';
import { findAssignment } from '../../../../assignments/assignmentCatalog';
import { collectPrograms } from '../../../../grading/programs/collectPrograms';
import {
  GRADING_TEST_LESSON,
  createSampleClassSubmissions,
} from '../../../../grading/testing/sampleAnswers';
import {
  changeAnswer,
  loadSampleHomework,
  solveHomework,
  toSubmissionUrl,
} from '../../../../grading/testing/sampleHomework';
import { requireValue } from '../../../lib/labels/formatProblems';
import type { Upload } from './gradedClass';
import { listClassFiles } from './gradeProgramClass';
import { joinUploads } from './gradingStorage';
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

async function listTotals(): Promise<readonly string[]> {
  await gradeInputs();
  return gradingStore
    .getState()
    .result!.grades.students.map(({ id, total, flags }) =>
      [id, total, ...flags.map(({ kind }) => kind)].join(' '),
    );
}

it(
  'grades each submission with the variants of the title under which it was made',
  { tags: ['full'] },
  async () => {
    const [first, renamed, invented] = await Promise.all(
      ['May', 'June', 'Invented'].map((title) => loadSampleHomework({ title, seed: undefined })),
    );
    const links = await Promise.all(
      [first, first, renamed, invented].map(async (lesson, at) =>
        toSubmissionUrl(await solveHomework(lesson!, `s${at}`)),
      ),
    );
    await chooseActivity(toLessonActivity(first!));
    setInputs({ text: links.join('\n') });
    await chooseActivity(toLessonActivity(renamed!));
    expect(await listTotals()).toEqual(['s0 6', 's1 6', 's2 6']);
    expect(gradingStore.getState().result!.grades.unassigned).toEqual([
      'The submission of s3 is for another lesson, "Invented".',
    ]);
  },
);

/** Adds each as `submissions.zip`, one after the other. */
const addDownloads = (...downloads: readonly Record<string, string>[]): readonly Upload[] =>
  downloads.reduce<readonly Upload[]>((earlier, texts) => {
    const entries = Object.entries(texts).map(([path, one]) => [path, strToU8(one)]);
    const content = zipSync(Object.fromEntries(entries), { mtime: '2026-05-04' });
    return joinUploads(earlier, [
      { names: ['submissions.zip'], files: [{ path: 'submissions.zip', content }] },
    ]);
  }, []);

it(
  'keeps both sections’ homework from downloads with one name, and the corrected work',
  { tags: ['full'] },
  async () => {
    const lesson = await loadSampleHomework();
    const [a, b, c] = await Promise.all(['a', 'b', 'c'].map((id) => solveHomework(lesson, id)));
    const wrong = changeAnswer(a!, 3, { commands: [] });
    const second = { 'c.txt': toSubmissionUrl(c!) };
    const [before, after] = [wrong, a!].map((one) => ({
      'a.txt': toSubmissionUrl(one),
      'b.txt': toSubmissionUrl(b!),
    }));
    const uploads = addDownloads(before!, second, second, after!);
    expect(uploads).toHaveLength(3);
    await chooseActivity(toLessonActivity(lesson));
    setInputs({ uploads });
    expect(await listTotals()).toEqual(['a 6', 'b 6', 'c 6']);
  },
);

it.each([
  ['plain files', 'ada.js', 'ada.js', 'bo.js'],
  ['Canvas', 'ada_11_500_ring.js', 'ada_11_502_ring-1.js', 'bo_12_501_ring.js'],
])('keeps both sections’ programs, and the corrected one, in %s', (_, first, corrected, other) => {
  const toProgram = (name: string): string => `export default { onMessage() {} }; // ${name}`;
  const uploads = addDownloads(
    { [first]: toProgram('first') },
    { [other]: toProgram('other') },
    { [corrected]: toProgram('corrected') },
  );
  const { programs } = collectPrograms(uploads.flatMap(listClassFiles), null, {
    assignment: findAssignment('ring')!,
  });
  expect(programs).toMatchObject(
    ['corrected', 'other'].map((one) => ({ program: toProgram(one) })),
  );
});
