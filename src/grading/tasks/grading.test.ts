/**
 * Tests that answers are graded by replaying their runs, regardless of link metadata, and that
 * known solutions are accepted.
 *
 * @module-tag full
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { packScenarioFragment, unpackScenarioFragment } from '../../scenario/links/shareLink';
import type { Command } from '../../engine/protocol';
import type { ShareLinkContent } from '../../scenario/types';
import { startGradingAnswers, findLessonTitleInAnswers } from './grading';
import type { GradedAnswer, GradingJob } from './grading';
import { loadLessonCatalog } from '../../lessons/lessonCatalog';
import { readLesson } from '../../lessons/readLesson';
import type { LoadedLesson, LoadedLessonScene } from '../../lessons/readLesson';
import {
  GRADING_TEST_LESSON,
  createAnswerLink,
  createSampleClassSubmissions,
} from '../testing/sampleAnswers';
import type { Lesson } from '../../lessons/types';

function gradeAll(lesson: LoadedLesson, text: string): GradingJob {
  const grading = startGradingAnswers(lesson, text);
  while (!grading.advance());
  return grading;
}

const PARTITION: Command = { atMs: 500, do: 'partition', groups: [['n5'], ['rest']] };
const CRASH: Command = { atMs: 500, do: 'crash', node: 'leader' };

async function read(document: Lesson): Promise<LoadedLesson> {
  const lessonRead = await readLesson(document, 'link');
  if (!lessonRead.ok) throw new Error(JSON.stringify(lessonRead.problems));
  return lessonRead.value;
}

let lesson: LoadedLesson;
let crashScene: LoadedLessonScene;
let splitBrainScene: LoadedLessonScene;

beforeAll(async () => {
  lesson = await read(GRADING_TEST_LESSON);
  [crashScene, splitBrainScene] = lesson.scenes as [LoadedLessonScene, LoadedLessonScene];
});

function gradeSingleLink(link: string): GradedAnswer {
  const { answers } = gradeAll(lesson, link);
  expect(answers).toHaveLength(1);
  return answers[0] as GradedAnswer;
}

/** Rewrites the contents of a link, as a cheating student could. */
function tamperWithLink(link: string, change: (content: ShareLinkContent) => unknown): string {
  const text = unpackScenarioFragment(link);
  if (!text.ok) throw new Error('Failed to encode the link');
  return packScenarioFragment(JSON.stringify(change(JSON.parse(text.value) as ShareLinkContent)));
}

it('grades the submissions of an entire class', async () => {
  const { text, expected } = await createSampleClassSubmissions();
  const { answers, skippedLines, found, isTruncated } = gradeAll(lesson, text);
  const results = answers.map(({ by, task, solved, acts }) => ({ by, task, solved, acts }));
  expect(results).toEqual(expected);
  expect(findLessonTitleInAnswers(text)).toBe(GRADING_TEST_LESSON.title);
  expect({ found, isTruncated }).toEqual({ found: expected.length, isTruncated: false });
  // Fifteen lines are skipped: seven from students without a link, and eight signatures below
  // links.
  expect(skippedLines).toHaveLength(15);
  const damaged = answers.filter(({ why }) => why?.includes('corrupted'));
  expect(damaged[0]).toMatchObject({ note: 'Student 4', why: expect.stringMatching(/Copy the/) });
});

describe('answer metadata in a link', () => {
  it('is not trusted', () => {
    const lazy = createAnswerLink(lesson, splitBrainScene, [], 'Eve');
    expect(gradeSingleLink(lazy)).toMatchObject({
      by: 'Eve',
      task: 'Two at once',
      solved: false,
      acts: 0,
    });
    const claims = tamperWithLink(createAnswerLink(lesson, crashScene, [CRASH]), (content) => ({
      ...content,
      answer: { task: 'Two at once', lesson: lesson.lesson.title },
    }));
    expect(gradeSingleLink(claims)).toMatchObject({ task: 'Two at once', solved: false });
  });

  it('is optional: among tasks with the same run, the solved one is chosen', () => {
    const bare = (link: string): string => tamperWithLink(link, ({ answer: _, ...rest }) => rest);
    expect(
      gradeSingleLink(bare(createAnswerLink(lesson, splitBrainScene, [PARTITION]))),
    ).toMatchObject({
      by: '',
      task: 'Two at once',
      solved: true,
      acts: 1,
    });
  });

  it('does not help if user actions are disguised as scripted commands or the seed is changed', () => {
    const smuggled = tamperWithLink(
      createAnswerLink(lesson, splitBrainScene, [PARTITION]),
      (content) => ({
        ...content,
        scenario: { ...content.scenario, commands: [PARTITION] },
      }),
    );
    expect(gradeSingleLink(smuggled)).toMatchObject({
      task: null,
      solved: false,
      acts: null,
      why: expect.stringMatching(/the scenario itself was modified/) as string,
    });
    const easier = tamperWithLink(
      createAnswerLink(lesson, splitBrainScene, [PARTITION]),
      (content) => ({
        ...content,
        scenario: { ...content.scenario, seed: '9' },
      }),
    );
    expect(gradeSingleLink(easier)).toMatchObject({ task: null, solved: false });
  });
});

it('reports when the goal was met and whether the action limit was exceeded', () => {
  const { event, atMs } = gradeSingleLink(createAnswerLink(lesson, crashScene, [CRASH]));
  expect(atMs).toBe(500);
  expect(event).toBeGreaterThan(1);
  const busy = createAnswerLink(lesson, splitBrainScene, [
    { atMs: 400, do: 'pause', node: 'n1', forMs: 1 },
    PARTITION,
  ]);
  expect(gradeSingleLink(busy)).toMatchObject({
    solved: false,
    acts: 2,
    why: 'The goal was reached with 2 actions, but the limit is 1.',
  });
});

it('counts actions taken before the scene starts', () => {
  const [early] = [{ atMs: 1, do: 'pause', node: 'n1', forMs: 1, origin: 'hand' }] as const;
  const link = tamperWithLink(
    createAnswerLink(lesson, splitBrainScene, [PARTITION]),
    (content) => ({
      ...content,
      scenario: { ...content.scenario, commands: [early, { ...PARTITION, origin: 'hand' }] },
    }),
  );
  expect(gradeSingleLink(link)).toMatchObject({ solved: false, acts: 2 });
});

it('notes that an unsolved run from another version may have had a different outcome', () => {
  const older = (link: string): string =>
    tamperWithLink(link, (content) => ({ ...content, made: { ...content.made, engine: 999 } }));
  expect(
    gradeSingleLink(older(createAnswerLink(lesson, splitBrainScene, [PARTITION]))),
  ).toMatchObject({ solved: true });
  const wrong = gradeSingleLink(older(createAnswerLink(lesson, splitBrainScene, [CRASH])));
  expect(wrong).toMatchObject({
    solved: false,
    why: expect.stringMatching(/a different version of Conclave/),
  });
});

it('enforces the limits on events per run and on the number of answers', () => {
  const solved = createAnswerLink(lesson, crashScene, [CRASH]);
  const links = [solved, createAnswerLink(lesson, splitBrainScene, []), solved];
  const events = (gradeSingleLink(solved).event ?? 0) + 1;
  const grading = startGradingAnswers(lesson, links.join('\n'), { answers: 2, events });
  while (!grading.advance());
  expect(grading).toMatchObject({ found: 2, isTruncated: true });
  expect(grading.answers.map(({ why }) => why)).toEqual([
    undefined,
    'The run is too long to grade.',
  ]);
});

it('counts a link repeated on one line once, but counts it again on another line', () => {
  const link = `http://127.0.0.1/${createAnswerLink(lesson, crashScene, [CRASH])}`;
  const mail = `Ada: <a href="${link}">${link}</a>\nCy: ${link}<${link}>\nBob: ${link}`;
  expect(gradeAll(lesson, mail).answers.map(({ note }) => note)).toEqual(['Ada', 'Cy', 'Bob']);
});

it('returns no answers for text without links', () => {
  expect(gradeAll(lesson, 'Hello\n\nsee you')).toMatchObject({
    answers: [],
    skippedLines: ['Hello', 'see you'],
  });
});

describe('the setup of an answer', () => {
  const SPLIT: Command = { atMs: 5, do: 'partition', groups: [['n1', 'n2'], ['rest']] };
  let buggy: LoadedLesson;
  let correct: LoadedLesson;
  let solution: string;

  beforeAll(async () => {
    const catalog = await loadLessonCatalog();
    buggy = await catalog.find(({ id }) => id === 'course/7-why-every-rule-matters')!.load();
    const task = buggy.scenes.find(({ scene }) => scene.task !== undefined)!;
    solution = createAnswerLink(buggy, task, [SPLIT]);
    const { bug: _, ...scenario } = task.scenario;
    correct = await read({ ...buggy.lesson, scenes: [{ ...task.scene, scenario }] });
  });

  const changeSetup = (keys: object): string =>
    tamperWithLink(solution, (content) => ({
      ...content,
      scenario: { ...content.scenario, ...keys },
    }));

  it('is replayed with the bug that the task has', () => {
    expect(gradeAll(buggy, solution).answers).toMatchObject([{ solved: true, acts: 1 }]);
    const { answers } = gradeAll(correct, changeSetup({ bug: undefined }));
    expect(answers).toMatchObject([{ task: expect.any(String), solved: false }]);
  });

  it('cannot switch on a bug that the task does not have', () => {
    expect(gradeAll(correct, solution).answers).toMatchObject([
      { solved: false, why: expect.stringContaining('the scenario itself was modified') },
    ]);
  });

  it.each([
    ['another bug', { bug: 'votes-twice' }],
    ['no bug', { bug: undefined }],
    ['initial terms', { initial: { terms: { n3: 1 } } }],
    ['initial votes', { initial: { terms: { n3: 1, n4: 1 }, votedFor: { n3: 'n3', n4: 'n3' } } }],
    ['initial logs', { initial: { logs: { n3: [1] } } }],
    ['a node that starts down', { initial: { down: ['n4'] } }],
    ['textbook timing', { timing: 'textbook', network: undefined }],
    ['per-node parameters', { nodes: ['n1', 'n2', 'n3', { id: 'n4', params: { preVote: true } }] }],
  ])('is rejected if it has %s', (_, keys) => {
    expect(gradeAll(buggy, changeSetup(keys)).answers).toMatchObject([
      { solved: false, why: expect.stringContaining('the scenario itself was modified') },
    ]);
  });
});

it('accepts an answer that solved its task in the first release, whose run has been corrected', async () => {
  const nodes = [{ id: 'n1', params: { electionTimeoutMs: 5 } }, { id: 'n2' }, { id: 'n3' }];
  const scenario = { v: 2, algorithm: 'raft', nodes, timing: 'textbook', untilMs: 60 } as const;
  const goal = {
    all: [{ when: 'stands', node: 'n2' }, { not: { when: 'stands', node: 'n1' } }],
  } as const;
  const task = { text: 'Make n2 the only candidate.', goal };
  const corrected = await read({
    v: 1,
    title: 'Timers',
    scenes: [{ title: 'n2', scenario, task }],
  });
  const link = createAnswerLink(corrected, corrected.scenes[0]!, [
    { atMs: 20, do: 'timeout', node: 'n2' },
  ]);
  const older = tamperWithLink(link, (content) => ({
    ...content,
    made: { engine: 3, algorithm: 3 },
  }));
  const { answers } = gradeAll(corrected, `${link}\n${older}`);
  expect(answers.map(({ solved }) => solved)).toEqual([false, true]);
});
