/** Tests grading after the author has edited a homework that was handed out. */
import { expect, it } from 'vitest';
import {
  changeAnswer,
  solveHomework,
  toSubmissionUrl,
} from '../../../../grading/testing/sampleHomework';
import type { Lesson } from '../../../../lessons';
import { readLesson } from '../../../../lessons';
import type { HomeworkSubmission } from '../../../../lessons/submission';
import { buildLessonDocument } from '../../../features/lesson-editor/drafts/buildLesson';
import { lessonToDraft } from '../../../features/lesson-editor/drafts/lessonDraft';
import { requireValue } from '../../../lib/labels/formatProblems';
import { installFakeBrowser } from '../../../lib/testing/fakeBrowser';
import { gradeHomeworkClass } from './gradeHomeworkClass';

installFakeBrowser();

async function handOut(seed: string, nodes: number, answer: object = {}, points = 1) {
  const lesson = {
    v: 1,
    title: 'Sheet',
    seed,
    mode: 'homework',
    scenes: [
      {
        title: 'Q',
        scenario: { v: 2, algorithm: 'bully', nodes, untilMs: 1000 },
        ask: { text: 'How many?', points, answer: { type: 'number', of: 'messages', ...answer } },
      },
    ],
  } as Lesson;
  return requireValue(await readLesson(await buildLessonDocument(lessonToDraft(lesson))));
}

async function grade(lesson: Awaited<ReturnType<typeof handOut>>, sent: HomeworkSubmission[]) {
  const files = sent.map((one) => ({ path: '', content: toSubmissionUrl(one) }));
  const { grades } = await gradeHomeworkClass(lesson, {
    id: 'homework',
    uploads: [{ names: [], files }],
    roster: null,
    signal: new AbortController().signal,
    onProgress: () => undefined,
  });
  return grades.students.map(({ id, total, flags }) => [id, total, ...flags.map((f) => f.kind)]);
}

it('grades each student on the run that they saw, with the points of today', async () => {
  const first = await handOut('a', 4);
  const edited = await handOut('a', 6, {}, 3);
  const [early, late] = [await solveHomework(first, '1'), await solveHomework(edited, '2')];
  const { response } = late.answers[0]!;
  expect(response).not.toEqual(early.answers[0]!.response);
  const wrong = changeAnswer(await solveHomework(first, '3'), 0, { response: response! });
  expect(await grade(edited, [early, late, wrong])).toEqual([
    ['1', 3],
    ['2', 3],
    ['3', 0],
  ]);
});

it('grades with a corrected key, and flags it', async () => {
  const first = await handOut('b', 4);
  const corrected = await handOut('b', 4, { messageType: 'OK' });
  expect(await grade(corrected, [await solveHomework(first, '1')])).toEqual([
    ['1', 0, 'lessonChanged'],
  ]);
});
