/** Tests that the students' copy of a homework has no answers, and gives the same variants as the author's file. */
import { describe, expect, it } from 'vitest';
import { readActivityText } from '../assignments/activity';
import { hashOptions } from '../grading/homework/followChoice';
import { gradeAtOnce, toSubmissionUrl, unwrap } from '../grading/testing/sampleHomework';
import { createLessonCheckReport } from './lessonCheckReport';
import { encodeLessonLink, readLessonLink } from './lessonLinkEncoding';
import type { LoadedLesson } from './readLesson';
import { readLesson } from './readLesson';
import { createStudentsCopy } from './studentsCopy';
import { instantiateLesson } from './templates/instantiate';
import { recordVariants } from './templates/recordVariants';
import type { AnswerOption, Lesson, LessonScene } from './types';

const drawn = (title: string, options: readonly AnswerOption[]): LessonScene => ({
  title,
  scenario: { v: 2, algorithm: 'bully', nodes: [1, 2, 3, 4], timing: 'textbook' },
  vary: { starters: 1, down: [0, 1] },
  ask: { text: 'Which is true?', options },
});
const threeWins = { text: 'Node 3 wins', right: { when: 'seated', node: '3' } } as const;

const HOMEWORK: Lesson = {
  v: 1,
  title: 'Week 9',
  mode: 'homework',
  seed: 'week-9',
  scenes: [
    {
      ...drawn('Marked', [
        { text: 'The lowest ID wins', right: false, because: 'SECRET', see: 'Marked' },
        { text: 'The highest ID wins', right: true, because: 'SECRET', shortBecause: 'SECRET' },
      ]),
      caption: 'SECRET',
      notes: 'SECRET',
    },
    // These two accept opposite draws, although only an omitted value tells them apart.
    drawn('Mixed', [threeWins, { text: 'Another wins', right: true }]),
    drawn('Condition', [threeWins, { text: 'Another wins', right: false }]),
    {
      title: 'Count',
      sameRunAs: 'Marked',
      scenario: 'bully/tanenbaum',
      ask: { text: 'How many?', answer: { type: 'number', of: 'messages' }, because: 'SECRET' },
    },
  ],
};
const IDS = ['17', 's204', 'ann@example.org', '90210', 'x5', '33'];

async function handOut(document: Lesson): Promise<readonly [LoadedLesson, LoadedLesson]> {
  const authors = unwrap(await readLesson(document));
  const link = unwrap(encodeLessonLink(createStudentsCopy(authors.lesson)));
  return [authors, unwrap(await readLessonLink(link))];
}

const listVariants = (loaded: LoadedLesson): Promise<unknown[]> =>
  Promise.all(
    IDS.map(async (id) =>
      unwrap(await instantiateLesson(loaded, id)).scenes.map((one) => [
        one.scenario,
        one.instanceHash,
        hashOptions(one),
      ]),
    ),
  );

it('omits the marked options and the explanations, and keeps the conditions', async () => {
  const [, { lesson }] = await handOut(HOMEWORK);
  expect(JSON.stringify(lesson)).not.toMatch(/SECRET|"see"|"right":(true|false)/);
  expect(lesson.scenes[1]!.ask!.options).toEqual([threeWins, { text: 'Another wins' }]);
});

it('keeps the answers of a lesson that gives feedback', () => {
  const { mode: _, ...practice } = HOMEWORK;
  expect(createStudentsCopy(practice).scenes.map(({ ask }) => ask)).toEqual(
    HOMEWORK.scenes.map(({ ask }) => ask),
  );
});

describe('gives the same variants and option hashes', () => {
  it.each([
    ['from before they were recorded', HOMEWORK],
    ['that are not recorded yet', { ...HOMEWORK, variants: {} }],
  ])('%s', async (_, document) => {
    const [authors, students] = await handOut(document);
    expect(await listVariants(students)).toEqual(await listVariants(authors));
  });

  it('that are recorded', async () => {
    const draft = unwrap(await readLesson({ ...HOMEWORK, variants: {} }));
    const [authors, students] = await handOut(unwrap(recordVariants(draft)));
    expect(students.scenes.map(({ drawPool }) => drawPool?.accepted?.length)).not.toContain(
      undefined,
    );
    expect(await listVariants(students)).toEqual(await listVariants(authors));
  });
});

it('yields submissions that only the author’s file grades', async () => {
  const [authors, students] = await handOut(HOMEWORK);
  const { scenes } = unwrap(await instantiateLesson(students, '17'));
  const answers = scenes.map((scene) => ({
    questionId: scene.questionId,
    instanceHash: scene.instanceHash,
    ...(scene.scene.ask!.options && {
      response: { type: 'choice', value: 1 } as const,
      options: hashOptions(scene)!,
    }),
  }));
  const content = toSubmissionUrl({ v: 1, lesson: 'Week 9', studentId: '17', answers });
  const [student] = (await gradeAtOnce(authors, [{ path: '', content }])).students;
  expect(student!.scores.map(({ points }) => points)).toEqual([1, 1, 0, 0]);
  expect(student!.flags).toEqual([]);

  await expect(gradeAtOnce(students, [{ path: '', content }])).rejects.toThrow('author’s file');
  expect(await readActivityText(JSON.stringify(students.lesson))).toMatchObject({
    problems: [{ hint: expect.stringContaining('author’s file') }],
  });
});

it('passes the check of a lesson, which names no correct option', async () => {
  const [, students] = await handOut({ ...HOMEWORK, scenes: HOMEWORK.scenes.slice(0, 1) });
  const instance = unwrap(await instantiateLesson(students, '17'));
  expect(createLessonCheckReport(instance, { studentId: '17' })).toMatchObject({
    holds: true,
    scenes: [{ options: [{ right: false }, { right: false }] }],
  });
});

it('still requires "right" in an author’s file', async () => {
  const { forStudents: _, ...unmarked } = createStudentsCopy(HOMEWORK);
  const read = await readLesson(unmarked);
  expect(!read.ok && read.problems[0]!.path).toBe('scenes[0].ask.options[0].right');
});
