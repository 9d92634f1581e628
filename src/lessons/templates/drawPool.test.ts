/** Tests the pools of accepted draws that new homework records. */
import { expect, it } from 'vitest';
import type { Algorithm, ProtocolLayer } from '../../engine/protocol';
import { mapValues } from '../../lib/collections/mapValues';
import { encodeLessonLink, instantiateLesson, readLesson, readLessonLink } from '../index';
import type { LoadedLesson } from '../index';
import { ask, unwrap } from '../testing/loadTestLesson';
import { gradeAtOnce, solveHomework, toSubmissionUrl } from '../../grading/testing/sampleHomework';
import { DRAW_POOL_SIZE, formatAcceptedDraws } from './drawPool';
import { recordVariants } from './recordVariants';

const SCENE = {
  title: 'Q',
  scenario: {
    v: 2,
    algorithm: 'bully',
    nodes: [1, 2, 3, 4],
    timing: 'textbook',
    initial: { leader: 4, down: [4] },
  },
  vary: { ids: [1, 6], starters: 1 },
  ...ask('number', 'messages', { messageType: 'OK' }),
};
const DRAFT = { v: 1, title: 'T', mode: 'homework', seed: 's', scenes: [SCENE], variants: {} };
const STUDENTS = Array.from({ length: 20 }, (_, at) => `s${at}`);

const load = async (document: object): Promise<LoadedLesson> => unwrap(await readLesson(document));
const draft = await load(DRAFT);
const recorded = unwrap(recordVariants(draft));

const drawHashes = (lesson: LoadedLesson, ids: readonly string[] = STUDENTS): Promise<string[]> =>
  Promise.all(
    ids.map(async (id) =>
      unwrap(await instantiateLesson(lesson, id))
        .scenes.map(({ instanceHash }) => instanceHash)
        .join(' '),
    ),
  );

/** Nodes with odd IDs ignore every message, which changes the draws in which no OK is sent. */
const silenceOddNodes = (algorithm: Algorithm): Algorithm => ({
  ...algorithm,
  kinds: mapValues(algorithm.kinds, (kind) => ({
    ...kind,
    parts: mapValues(kind.parts, (layer) => ({
      ...layer,
      on: mapValues(layer.on, (handle): ProtocolLayer['on'][string] => (state, message, ctx) => {
        if (Number(ctx.self) % 2 === 0) handle(state, message, ctx);
      }),
    })),
  })),
});

const changeAlgorithm = (loaded: LoadedLesson): LoadedLesson => ({
  ...loaded,
  scenes: loaded.scenes.map((scene) => ({ ...scene, algorithm: silenceOddNodes(scene.algorithm) })),
});

it('keeps recorded variants when the algorithm changes, also if they are recorded again', async () => {
  const before = await drawHashes(draft);
  expect(await drawHashes(changeAlgorithm(draft))).not.toEqual(before);
  const changed = changeAlgorithm(await load(recorded));
  expect(await drawHashes(changed)).toEqual(before);
  expect(unwrap(recordVariants(changed))).toEqual(recorded);
});

// Homework that is handed out depends on these values. Never update them.
it('reads a record as when it was written', async () => {
  const numbers = Array.from({ length: DRAW_POOL_SIZE }, (_, slot) => slot % 200);
  const [id = ''] = Object.keys(recorded.variants!);
  const lesson = await load({ ...DRAFT, variants: { [id]: formatAcceptedDraws(numbers) } });
  expect(lesson.scenes[0]!.drawPool!.accepted).toEqual(numbers);
  expect([id, ...(await drawHashes(lesson, ['1', '2', 'ab7']))].join(' ')).toMatchInlineSnapshot(
    `"1hdvwk 7667b18e 1242650a 0f831ebf"`,
  );
});

it('adds little to a link', async () => {
  const link = unwrap(encodeLessonLink(recorded));
  expect(link.length - unwrap(encodeLessonLink(draft.lesson)).length).toBeLessThan(160);
  expect(unwrap(await readLessonLink(link)).lesson).toEqual(recorded);
});

it.each([
  [{ say: 'Count them.' }, true],
  [{ vary: { starters: 1, ids: [1, 6] } }, true],
  [
    {
      ask: {
        text: 'How many?',
        points: 3,
        answer: { messageType: 'OK', tolerance: 1, of: 'messages', type: 'number' },
      },
    },
    true,
  ],
  [{ vary: { ids: [1, 7], starters: 1 } }, false],
  [{ until: { atMs: 1 } }, false],
  [{ title: 'R' }, false],
  [ask('node', 'leader'), false],
])('still uses the record after the edit %j: %s', async (edit, isKept) => {
  const read = await readLesson({ ...recorded, title: 'Renamed', scenes: [{ ...SCENE, ...edit }] });
  expect(unwrap(read).scenes[0]!.drawPool!.accepted !== null).toBe(isKept);
  expect(JSON.stringify(read.ok && (read.notes ?? [])).includes('not recorded yet')).toBe(!isKept);
});

it.each([[[]], [{ a: '012' }], [{ a: 5 }]])('refuses the variants %j', async (variants) => {
  expect(await readLesson({ ...DRAFT, variants })).toMatchObject({
    problems: [{ path: 'variants' }],
  });
});

it('names a template that has no usable variant', async () => {
  const lesson = await load({ ...DRAFT, scenes: [{ ...SCENE, until: { atMs: 0.5 } }] });
  expect(recordVariants(lesson)).toMatchObject({ problems: [{ path: 'scenes[0].vary' }] });
});

it(
  'flags no student for sharing a draw, and names both as the source of a copy',
  { tags: ['full'] },
  async () => {
    const scenes = ['A', 'B', 'C'].map((title) => ({
      ...SCENE,
      title,
      vary: { ids: [1, 9999], starters: 1 },
      ...ask('node', 'leader'),
    }));
    const lesson = await load({ ...DRAFT, scenes });
    const twins = ['1915', '973'];
    expect(new Set(await drawHashes(lesson, twins)).size).toBe(1);
    const ids = [...twins, ...Array.from({ length: 70 }, (_, at) => `s${at}`)];
    const solved = await Promise.all(ids.map((id) => solveHomework(lesson, id)));
    const { answers } = solved[0]!;
    const retyped = solved[2]!.answers.map((one, at) => ({
      ...one,
      response: answers[at]!.response!,
    }));
    const sent = solved
      .with(2, { ...solved[2]!, answers: retyped })
      .with(3, { ...solved[3]!, answers });
    const { students } = await gradeAtOnce(
      lesson,
      sent.map((one) => ({
        path: `${one.studentId}.txt`,
        content: new TextEncoder().encode(toSubmissionUrl(one)),
      })),
    );
    const both = expect.stringContaining(twins.join(' or '));
    expect(
      students.flatMap(({ id, flags }) => flags.map(({ kind, message }) => [id, kind, message])),
    ).toEqual([
      ['s0', 'matchingAnswers', both],
      ['s1', 'otherStudent', both],
    ]);
  },
);

it('draws no cluster in which the logs are impossible, unless the homework may be handed out', async () => {
  const logs = { n1: [1, 1], n2: [1, 1], n3: [1, 2] };
  const scenario = { v: 2, algorithm: 'raft', nodes: 5, timing: 'textbook', initial: { logs } };
  const { variants, ...old } = {
    ...DRAFT,
    scenes: [{ title: 'Q', scenario, vary: { nodes: [4, 5] } }],
  };
  expect(new Set(await drawHashes(await load(old))).size).toBe(2);
  expect(new Set(await drawHashes(await load({ ...old, variants }))).size).toBe(1);
});
