/** Grades honest and hand-edited solutions to `examples/puzzle.json`, as homework and as links. */
import { describe, expect, it } from 'vitest';
import puzzle from '../../../examples/puzzle.json';
import type { Command } from '../../engine/protocol';
import { readLesson } from '../../lessons/readLesson';
import { getUserCommands } from '../../lessons/submission';
import { encodeShareLink } from '../../scenario/links/shareLink';
import { CURRENT_REVISION } from '../../scenario/versions/formerReleases';
import { createSession } from '../../session/createSession';
import { playMoves } from '../../session/testing/playMoves';
import { startGradingAnswers } from '../tasks/grading';
import { gradeAtOnce, toSubmissionUrl, unwrap } from '../testing/sampleHomework';

const lesson = unwrap(await readLesson(puzzle));
const { scenario, algorithm, questionId, instanceHash } = lesson.scenes[0]!;

const run = createSession(scenario, algorithm);
run.seekUs(0);
playMoves(run, 'timeout n2, deliver n2>n3, deliver n3>n2, deliver n1>n3, deliver n3>n1');
const SOLUTION = getUserCommands(run.toScenario());
const [TIMEOUT, DELIVERY, ...REST] = SOLUTION as [Command, Command, ...Command[]];

/** Returns the solution after one more command, which causes no event. */
const insertFirst = (action: object): readonly object[] => [
  { atMs: 0, after: TIMEOUT.after, origin: 'hand', ...action },
  ...SOLUTION.map((one) => ({ ...one, after: one.after! + 1 })),
];

async function gradeStudent(
  commands: readonly Command[],
  graded = lesson,
  revision = CURRENT_REVISION,
) {
  const answers = [{ questionId, instanceHash, commands }];
  const content = toSubmissionUrl({
    v: 1,
    lesson: puzzle.title,
    studentId: '7',
    answers,
    revision,
  });
  const file = { path: 'answer.txt', content: new TextEncoder().encode(content) };
  return (await gradeAtOnce(graded, [file])).students[0]!;
}

const gradeHomework = async (commands: readonly Command[]) =>
  (await gradeStudent(commands)).scores[0]!;

function gradeLink(
  commands: readonly Command[],
  graded = lesson,
  release: object = { revision: CURRENT_REVISION },
) {
  const answer = { task: questionId, lesson: puzzle.title, ...release };
  const edited = { ...scenario, commands: [...scenario.commands!, ...commands] };
  const link = unwrap(encodeShareLink({ ...run.toLink(), scenario: edited, answer }));
  const job = startGradingAnswers(graded, link);
  while (!job.advance());
  return job.answers[0]!;
}

it('the moves that the page records earn the points', async () => {
  expect(await gradeHomework(SOLUTION)).toEqual({ points: 3 });
  expect(gradeLink(SOLUTION)).toMatchObject({ solved: true, acts: 5 });
});

it.each<[string, readonly object[], string]>([
  ['a disk wipe', insertFirst({ do: 'wipe', node: 'n3' }), 'Move 1 (wipe) is forbidden.'],
  ['the end of the hold', insertFirst({ do: 'unhold' }), 'Move 1 (unhold) is forbidden.'],
  [
    'a message that does not exist',
    insertFirst({ do: 'deliver', message: 'n3>n1#9' }),
    'Move 1 (deliver) is impossible, because no such message is in flight.',
  ],
  [
    'a timer that Time out does not fire',
    [{ ...TIMEOUT, node: 'n1', timer: 'heartbeat' }],
    'Move 1 (timeout) is impossible, because the puzzle does not offer it at that point.',
  ],
  [
    'a power failure',
    insertFirst({ do: 'crash', node: 'n3', how: 'power' }),
    'Move 1 (crash) is impossible',
  ],
  [
    'two crashes in one move',
    insertFirst({ do: 'crash', node: ['n2', 'n3'] }),
    'Move 1 (crash) is impossible',
  ],
  [
    'waiting',
    [TIMEOUT, ...[DELIVERY, ...REST].map((one, at) => ({ ...one, atMs: at + 1, after: 0 }))],
    'Move 2 (deliver) is impossible, because no time passes in a puzzle.',
  ],
  [
    'a move before the hold',
    [{ ...TIMEOUT, after: 1 }, DELIVERY, ...REST],
    'Move 1 (timeout) is impossible, because it interrupts what happens before it.',
  ],
])('%s earns nothing, and the grade says why', async (_, edited, reason) => {
  const commands = edited as readonly Command[];
  const why = expect.stringContaining(reason) as string;
  expect(await gradeHomework(commands)).toEqual({ points: 0, reason: why });
  expect(gradeLink(commands)).toMatchObject({ solved: false, why });
});

describe('a solution with a move that the puzzle does not list', () => {
  const commands = insertFirst({ do: 'clock', node: 'n3', ppm: 200 }) as readonly Command[];
  const load = async (forbidsOthers: boolean | undefined) => {
    const [scene] = puzzle.scenes;
    const scenes = [{ ...scene, task: { ...scene!.task, forbidsOthers } }];
    return unwrap(await readLesson(JSON.parse(JSON.stringify({ ...puzzle, scenes }))));
  };

  it.each([
    [undefined, 0],
    [true, 0],
    [false, 3],
  ])('with forbidsOthers %s earns %i points', async (forbidsOthers, total) => {
    const graded = await load(forbidsOthers);
    expect(await gradeStudent(commands, graded)).toMatchObject({ total, flags: [] });
    expect(gradeLink(commands, graded).solved).toBe(total > 0);
  });

  it('keeps its points from version 0.6, and is flagged', async () => {
    const graded = await load(undefined);
    const message = expect.stringMatching(
      /Move 1 \(clock\) is forbidden.*keeps its points/,
    ) as string;
    expect(await gradeStudent(commands, graded, 5)).toMatchObject({
      total: 3,
      flags: [{ kind: 'pointsKept', message }],
    });
    expect(gradeLink(commands, graded, {})).toMatchObject({ solved: true, why: message });
    expect(await gradeStudent(SOLUTION, graded, 5)).toMatchObject({ total: 3, flags: [] });
  });

  it('earns nothing from version 0.6 if the puzzle already forbade it', async () => {
    const graded = await load(true);
    expect((await gradeStudent(commands, graded, 5)).total).toBe(0);
    expect(gradeLink(commands, graded, {}).solved).toBe(false);
  });
});
