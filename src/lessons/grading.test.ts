/**
 * Tests that answers are graded by replaying their runs, regardless of link metadata, and that
 * known solutions are accepted.
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { pack, unpack } from '../scenario/link';
import type { Command, LinkContent } from '../scenario/types';
import { grade, lessonNamedIn } from './grading';
import type { GradedAnswer, Grading } from './grading';
import { readLesson } from './read';
import type { LoadedLesson, LoadedScene } from './read';
import { CLASS_LESSON, answerTo, classPile } from './testing/answers';
import type { Lesson } from './types';

function graded(lesson: LoadedLesson, text: string): Grading {
  const grading = grade(lesson, text);
  while (!grading.goOn());
  return grading;
}

const TEAR: Command = { atMs: 500, do: 'partition', groups: [['n5'], ['rest']] };
const CRASH: Command = { atMs: 500, do: 'crash', node: 'leader' };

async function read(document: Lesson): Promise<LoadedLesson> {
  const lessonRead = await readLesson(document, 'link');
  if (!lessonRead.ok) throw new Error(JSON.stringify(lessonRead.problems));
  return lessonRead.value;
}

let lesson: LoadedLesson;
let crash: LoadedScene;
let two: LoadedScene;

beforeAll(async () => {
  lesson = await read(CLASS_LESSON);
  [crash, two] = lesson.scenes as [LoadedScene, LoadedScene];
});

function one(link: string): GradedAnswer {
  const { answers } = graded(lesson, link);
  expect(answers).toHaveLength(1);
  return answers[0] as GradedAnswer;
}

/** Rewrites the contents of a link, as a cheating student could. */
function changed(link: string, change: (content: LinkContent) => unknown): string {
  const text = unpack(link);
  if (!text.ok) throw new Error('no link');
  return pack(JSON.stringify(change(JSON.parse(text.value) as LinkContent)));
}

it("grades the submissions of an entire class", async () => {
  const { text, expected } = await classPile();
  const { answers, skippedLines, found, isCut } = graded(lesson, text);
  const told = answers.map(({ by, task, solved, acts }) => ({ by, task, solved, acts }));
  expect(told).toEqual(expected);
  expect(lessonNamedIn(text)).toBe(CLASS_LESSON.title);
  expect({ found, isCut }).toEqual({ found: expected.length, isCut: false });
  // Seven students submit no link, and eight sign off on the line below theirs.
  expect(skippedLines).toHaveLength(15);
  const damaged = answers.filter(({ why }) => why?.includes('corrupted'));
  expect(damaged[0]).toMatchObject({ note: 'Student 4', why: expect.stringMatching(/Copy the/) });
});

describe("answer metadata in a link", () => {
  it("is not trusted", () => {
    const lazy = answerTo(lesson, two, [], 'Eve');
    expect(one(lazy)).toMatchObject({ by: 'Eve', task: 'Two at once', solved: false, acts: 0 });
    const claims = changed(answerTo(lesson, crash, [CRASH]), (content) => ({
      ...content,
      answer: { task: 'Two at once', lesson: lesson.lesson.title },
    }));
    expect(one(claims)).toMatchObject({ task: 'Two at once', solved: false });
  });

  it("is optional: among tasks with the same run, the solved one is chosen", () => {
    const bare = (link: string): string => changed(link, ({ answer: _, ...rest }) => rest);
    expect(one(bare(answerTo(lesson, two, [TEAR])))).toMatchObject({
      by: '',
      task: 'Two at once',
      solved: true,
      acts: 1,
    });
  });

  it("does not help if user actions are disguised as scripted commands or the seed is changed", () => {
    const smuggled = changed(answerTo(lesson, two, [TEAR]), (content) => ({
      ...content,
      scenario: { ...content.scenario, commands: [TEAR] },
    }));
    expect(one(smuggled)).toMatchObject({
      task: null,
      solved: false,
      acts: null,
      why: expect.stringMatching(/the scenario itself was modified/) as string,
    });
    const easier = changed(answerTo(lesson, two, [TEAR]), (content) => ({
      ...content,
      scenario: { ...content.scenario, seed: '9' },
    }));
    expect(one(easier)).toMatchObject({ task: null, solved: false });
  });
});

it("reports when the goal was met and whether the action limit was exceeded", () => {
  const { event, atMs } = one(answerTo(lesson, crash, [CRASH]));
  expect(atMs).toBe(500);
  expect(event).toBeGreaterThan(1);
  const busy = answerTo(lesson, two, [{ atMs: 400, do: 'pause', node: 'n1', forMs: 1 }, TEAR]);
  expect(one(busy)).toMatchObject({
    solved: false,
    acts: 2,
    why: 'The goal was reached with 2 actions, but the limit is 1.',
  });
});

it("counts actions taken before the scene starts", () => {
  const [early] = [{ atMs: 1, do: 'pause', node: 'n1', forMs: 1, origin: 'hand' }] as const;
  const link = changed(answerTo(lesson, two, [TEAR]), (content) => ({
    ...content,
    scenario: { ...content.scenario, commands: [early, { ...TEAR, origin: 'hand' }] },
  }));
  expect(one(link)).toMatchObject({ solved: false, acts: 2 });
});

it("notes that an unsolved run from another version may have had a different outcome", () => {
  const older = (link: string): string =>
    changed(link, (content) => ({ ...content, made: { ...content.made, engine: 999 } }));
  expect(one(older(answerTo(lesson, two, [TEAR])))).toMatchObject({ solved: true });
  const wrong = one(older(answerTo(lesson, two, [CRASH])));
  expect(wrong).toMatchObject({
    solved: false,
    why: expect.stringMatching(/a different version of Conclave/),
  });
});

it("enforces the limits on events per run and on the number of answers", () => {
  const solved = answerTo(lesson, crash, [CRASH]);
  const links = [solved, answerTo(lesson, two, []), solved];
  const events = (one(solved).event ?? 0) + 1;
  const grading = grade(lesson, links.join('\n'), { answers: 2, events });
  while (!grading.goOn());
  expect(grading).toMatchObject({ found: 2, isCut: true });
  expect(grading.answers.map(({ why }) => why)).toEqual([
    undefined,
    'The run is too long to grade.',
  ]);
});

it("counts a link repeated on one line once, but counts it again on another line", () => {
  const link = `http://127.0.0.1/${answerTo(lesson, crash, [CRASH])}`;
  const mail = `Ada: <a href="${link}">${link}</a>\nCy: ${link}<${link}>\nBob: ${link}`;
  expect(graded(lesson, mail).answers.map(({ note }) => note)).toEqual(['Ada', 'Cy', 'Bob']);
});

it("returns no answers for text without links", () => {
  expect(graded(lesson, 'Hello\n\nsee you')).toMatchObject({
    answers: [],
    skippedLines: ['Hello', 'see you'],
  });
});
