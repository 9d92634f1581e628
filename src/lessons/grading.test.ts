/** Answers are judged by their runs, whatever their links say; every solution that we know is accepted. */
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

/** What comes of one link. */
function one(link: string): GradedAnswer {
  const { answers } = graded(lesson, link);
  expect(answers).toHaveLength(1);
  return answers[0] as GradedAnswer;
}

/** The link with something else in it, as somebody could write it who knows how. */
function changed(link: string, change: (content: LinkContent) => unknown): string {
  const text = unpack(link);
  if (!text.ok) throw new Error('no link');
  return pack(JSON.stringify(change(JSON.parse(text.value) as LinkContent)));
}

it('judges a whole class, line by line', async () => {
  const { text, expected } = await classPile();
  const { answers, skippedLines, found, isCut } = graded(lesson, text);
  const told = answers.map(({ by, task, solved, acts }) => ({ by, task, solved, acts }));
  expect(told).toEqual(expected);
  expect(lessonNamedIn(text)).toBe(CLASS_LESSON.title);
  expect({ found, isCut }).toEqual({ found: expected.length, isCut: false });
  // Seven could not do it, and eight say goodbye under their link.
  expect(skippedLines).toHaveLength(15);
  const damaged = answers.filter(({ why }) => why?.includes('corrupted'));
  expect(damaged[0]).toMatchObject({ note: 'Student 4', why: expect.stringMatching(/Copy the/) });
});

describe('what a link says of itself', () => {
  it('is not believed', () => {
    const lazy = answerTo(lesson, two, [], 'Eve');
    expect(one(lazy)).toMatchObject({ by: 'Eve', task: 'Two at once', solved: false, acts: 0 });
    const claims = changed(answerTo(lesson, crash, [CRASH]), (content) => ({
      ...content,
      answer: { task: 'Two at once', lesson: lesson.lesson.title },
    }));
    expect(one(claims)).toMatchObject({ task: 'Two at once', solved: false });
  });

  it('is not needed: of tasks with the same run it is one that is solved', () => {
    const bare = (link: string): string => changed(link, ({ answer: _, ...rest }) => rest);
    expect(one(bare(answerTo(lesson, two, [TEAR])))).toMatchObject({
      by: '',
      task: 'Two at once',
      solved: true,
      acts: 1,
    });
  });

  it('does not make commands of the script what was done by hand', () => {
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

it('says where the goal was met, as the page counts events, and by how many changes too many', () => {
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

it('counts what was done before the scene opens', () => {
  const [early] = [{ atMs: 1, do: 'pause', node: 'n1', forMs: 1, origin: 'hand' }] as const;
  const link = changed(answerTo(lesson, two, [TEAR]), (content) => ({
    ...content,
    scenario: { ...content.scenario, commands: [early, { ...TEAR, origin: 'hand' }] },
  }));
  expect(one(link)).toMatchObject({ solved: false, acts: 2 });
});

it('says of a run of another version that it may have gone another way', () => {
  const older = (link: string): string =>
    changed(link, (content) => ({ ...content, made: { ...content.made, engine: 999 } }));
  expect(one(older(answerTo(lesson, two, [TEAR])))).toMatchObject({ solved: true });
  const wrong = one(older(answerTo(lesson, two, [CRASH])));
  expect(wrong).toMatchObject({
    solved: false,
    why: expect.stringMatching(/a different version of Conclave/),
  });
});

it('gives up a run that is too long, and judges no more answers than it may', () => {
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

it('counts a link that one line repeats once, and the same link on another line again', () => {
  const link = `http://127.0.0.1/${answerTo(lesson, crash, [CRASH])}`;
  const mail = `Ada: <a href="${link}">${link}</a>\nCy: ${link}<${link}>\nBob: ${link}`;
  expect(graded(lesson, mail).answers.map(({ note }) => note)).toEqual(['Ada', 'Cy', 'Bob']);
});

it('has nothing to say of a text without links', () => {
  expect(graded(lesson, 'Hello\n\nsee you')).toMatchObject({
    answers: [],
    skippedLines: ['Hello', 'see you'],
  });
});
