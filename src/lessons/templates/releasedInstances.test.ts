/**
 * Pins the instances that students get, for every key of `vary`.
 *
 * @module-tag full
 */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { FIRST_REVISION, withFormerAlgorithm } from '../../scenario/versions/formerReleases';
import { getCurrentVersions } from '../../scenario/versions/simulatorVersions';
import { decodeSubmission } from '../submission';
import {
  computeCorrectResponse,
  formatResponse,
  getInstanceKey,
  instantiateLesson,
  instantiateScene,
  loadPracticeCatalog,
  readLesson,
  readLessonText,
} from '../index';
import type { LoadedLessonScene } from '../index';
import recorded from '../testing/firstReleaseHomework.json';
import { loadScene, unwrap } from '../testing/loadTestLesson';
import { gradeAtOnce, toSubmissionUrl } from '../../grading/testing/sampleHomework';
import second from '../testing/secondReleaseHomework.json';
import { recordVariants } from './recordVariants';

const homework = unwrap(
  await readLessonText(
    readFileSync(new URL('../../../examples/homework.json', import.meta.url), 'utf8'),
  ),
);

// Grading recreates the instances of homework that is already handed out. Never update these values.
it('draws the same instances as in earlier releases', async () => {
  const pinned = [
    'raft',
    'raft-quorums',
    'bully',
    'ring-chang-roberts',
    'ring-list',
    'zookeeper-fle',
  ];
  const catalog = (await loadPracticeCatalog()).filter(({ id }) => pinned.includes(id));
  const lines: string[] = [];
  for (const lesson of [homework, ...(await Promise.all(catalog.map(({ load }) => load())))]) {
    for (const studentId of ['12345', 'ab7']) {
      const { scenes } = unwrap(await instantiateLesson(lesson, studentId));
      const answers = scenes
        .map(computeCorrectResponse)
        .map((answer) => answer && formatResponse(answer));
      lines.push(
        scenes.map(({ instanceHash }, at) => `${instanceHash} ${answers[at]}`).join(' | '),
      );
    }
  }
  expect(lines).toMatchInlineSnapshot(`
    [
      "18708ff0 3 | ef96d198 S3 | ceeca3b5 71 | bd565bc2 null",
      "0736aaf5 20 | c7c61692 S1, S3, S5 | ae31bde5 13 | edc7b8ba null",
      "d8ecb8d3 S1, S3 | a573e15c none | 717fd7df S2, S5, S7",
      "51f70a84 S1 | f33438d5 none | fdedc80a S3, S5",
      "23574683 6 | 7c9d6f29 S1, S5, S6, S7, S8, S9, S10 | 27957b5b S5",
      "277a4207 6 | 63e4ed95 S1, S3, S4, S6, S7, S9, S10 | e38a94f7 S6",
      "2d35c74a 56 | 94660174 12 | db204d1f 3",
      "82102c0c 72 | 9711f2a6 10 | 86f349ed 3",
      "a2aac425 7 | 36567296 10 | 2180bcb1 13",
      "636b91f5 10 | 52bd5e06 18 | 9487d7e4 11",
      "0b5429ad 71 | a8c92981 24 | aae50df2 24",
      "1a1e9509 49 | da28035d 7 | 7e473c4e 22",
      "24fb30cf 12 | 5de4a6dc 4 | 1ebaefc8 none",
      "c53d7661 13 | 943cf6ea 7 | 25b19318 none",
    ]
  `);
});

it('draws the same seed and order as in earlier releases', async () => {
  const template = await loadScene({
    vary: { seed: true, order: 'descending', partition: [2, 3] },
  });
  expect(unwrap(instantiateScene(template, 'key')).instanceHash).toMatchInlineSnapshot(
    `"1392ca4f"`,
  );
});

it('judges a draw with a paused node by the time that the first release gave it', async () => {
  const scene = await loadScene({
    scenario: {
      v: 2,
      algorithm: 'bully',
      nodes: 4,
      timing: 'textbook',
      commands: [
        { atMs: 0, do: 'pause', node: 'n1' },
        { atMs: 5, do: 'timeout', node: 'n2' },
      ],
    },
    ask: { text: 'How long?', answer: { type: 'number', of: 'rounds' } },
  });
  expect(computeCorrectResponse(withFormerAlgorithm(scene, FIRST_REVISION))?.value).toBe(9995);
});

// Version 0.2.0 computed the `released` answers. Never update them.
it.each([
  {
    name: 'PaxosLease with timers at random phases',
    scenario: {
      algorithm: 'paxos',
      params: { variant: 'lease' },
      nodes: 3,
      initial: { leader: 'n1', timers: 'random' },
      commands: [{ atMs: 100, do: 'crash', node: 'n1' }],
    },
    answer: { type: 'number', of: 'messages' },
    released: 115,
    corrected: 116,
  },
  {
    name: 'a change of leader within one step',
    scenario: {
      algorithm: 'bully',
      nodes: 2,
      initial: { leader: 'n1', down: ['n2'] },
      commands: [{ atMs: 500, do: 'restart', node: 'n2' }],
    },
    answer: { type: 'number', of: 'elections' },
    released: 0,
    corrected: 1,
  },
  {
    name: 'a vote that arrives in the next term',
    scenario: {
      algorithm: 'raft',
      nodes: 3,
      timing: 'textbook',
      network: { delayMs: 2 },
      commands: [
        { atMs: 0, do: 'timeout', node: 'n1' },
        { atMs: 1, do: 'timeout', node: 'n1' },
        { atMs: 2.5, do: 'crash', node: 'n3' },
      ],
    },
    answer: { type: 'nodes', of: 'voters' },
    released: ['n2', 'n3'],
    corrected: ['n2'],
  },
])('repeats the first release’s answer for $name', async ({ scenario, answer, ...expected }) => {
  const scene = await loadScene({
    scenario: { v: 2, untilMs: 20_000, ...scenario },
    ask: { text: 'What is the answer?', answer },
  });
  expect(computeCorrectResponse(withFormerAlgorithm(scene, FIRST_REVISION))?.value).toEqual(
    expected.released,
  );
  expect(computeCorrectResponse(scene)?.value).toEqual(expected.corrected);
});

// Version 0.2.0 produced this fixture, for the students 1, 2, 3 and so on. Never update it.
describe('homework that was handed out with the first release', () => {
  const FULL = { tags: ['full'] };

  const drawHashes = (scene: LoadedLessonScene, count: number): readonly string[] =>
    Array.from({ length: count }, (_, at) => {
      const key = getInstanceKey(recorded.lesson, String(at + 1));
      return unwrap(instantiateScene(scene, key)).instanceHash;
    });

  it.each(Object.entries(recorded.practice))(
    'keeps the variants of the practice topic %s',
    async (topic, expected) => {
      const lesson = await (await loadPracticeCatalog()).find(({ id }) => id === topic)!.load();
      for (const [at, hashes] of expected.entries()) {
        const { scenes } = unwrap(await instantiateLesson(lesson, String(at + 1)));
        expect(scenes.map(({ instanceHash }) => instanceHash).join(' ')).toBe(hashes);
      }
    },
  );

  it.each(Object.entries(recorded.variants))(
    'keeps the variants of "%s", which the corrected runs would change',
    FULL,
    async (title, hashes) => {
      const expected = hashes.split(' ');
      const source = recorded.lesson.scenes.find((scene) => scene.title === title)!;
      const scene = await loadScene(source);
      expect(drawHashes(scene, expected.length)).toEqual(expected);

      const made = getCurrentVersions(scene.algorithm);
      const savedToday = await loadScene({ ...source, scenario: { ...source.scenario, made } });
      expect(drawHashes(savedToday, expected.length)).not.toEqual(expected);
    },
  );

  it(
    'gives full points for the answers of that release, but only to its submissions',
    FULL,
    async () => {
      const lesson = unwrap(await readLesson(recorded.lesson));
      const grade = (links: readonly string[]) =>
        gradeAtOnce(
          lesson,
          links.map((link, at) => ({ path: `${at}.txt`, content: new TextEncoder().encode(link) })),
        );
      const { students, maxTotal, warnings } = await grade(recorded.submissions);
      expect(students.map(({ total, flags }) => [total, flags])).toEqual(
        recorded.submissions.map(() => [maxTotal, []]),
      );
      expect(warnings).toEqual([]);

      const { revision: _, ...sentToday } = unwrap(decodeSubmission(recorded.submissions[0]!));
      expect((await grade([toSubmissionUrl(sentToday)])).students[0]?.total).toBeLessThan(maxTotal);
    },
  );
});

// Version 0.3.0 produced this fixture, for the students 1 to 6. Never update it.
it('keeps the variants and points of homework from 0.3.0 that is exported again', async () => {
  const exported = unwrap(recordVariants(unwrap(await readLesson(second.lesson))));
  const lesson = unwrap(await readLesson(exported));
  const files = second.submissions.map((link, at) => ({
    path: `${at + 1}.txt`,
    content: new TextEncoder().encode(link),
  }));
  const { students } = await gradeAtOnce(lesson, files);
  expect(students.flatMap(({ flags }) => flags)).toEqual([]);
  expect(students.map(({ scores }) => scores.map(({ points }) => points).join(' '))).toEqual(
    second.points,
  );

  const scenes = lesson.scenes.map((scene) => ({ ...scene, formerReleases: [] }));
  const judgedToday = await gradeAtOnce({ ...lesson, scenes }, files);
  expect(judgedToday.warnings).toEqual([expect.stringContaining('not match this version')]);
});

describe('a template whose runs were corrected', () => {
  const scenario = {
    v: 2,
    algorithm: 'raft',
    nodes: 3,
    timing: 'textbook',
    params: { electionTimeoutMs: [5, 9] },
    untilMs: 60,
  };
  const grade = async (scene: object, work: object, isFromFirstRelease: boolean) => {
    const lesson = unwrap(
      await readLesson({
        v: 1,
        title: 'T',
        mode: 'homework',
        scenes: [{ title: 'Q', scenario, ...scene }],
      }),
    );
    const { instanceHash } = unwrap(await instantiateLesson(lesson, '1')).scenes[0]!;
    const answers = [{ questionId: 'Q', instanceHash, ...work }];
    const url = toSubmissionUrl({
      v: 1,
      lesson: 'T',
      studentId: '1',
      answers,
      ...(isFromFirstRelease && { revision: FIRST_REVISION }),
    });
    return gradeAtOnce(lesson, [{ path: 'a.txt', content: new TextEncoder().encode(url) }]);
  };

  it('has variants even if the first release found none', async () => {
    const ask = { text: 'Which term?', answer: { type: 'number', of: 'attempt' } };
    const instance = unwrap(
      instantiateScene(await loadScene({ scenario, vary: { seed: true }, ask }), 'key'),
    );
    expect(computeCorrectResponse(instance)?.value).toBeGreaterThanOrEqual(1);
  });

  it('is still graded, with a warning, if the corrected run has no answer', async () => {
    const options = [
      { text: 'Nothing', right: { not: { when: 'stands' } }, because: 'No timer runs.' },
      { text: 'A crash', right: false, because: 'There is none.' },
    ];
    const scene = { vary: { seed: true }, ask: { text: 'What happens?', options } };
    const { students, warnings } = await grade(
      scene,
      { response: { type: 'choice', value: 0 } },
      true,
    );
    expect(students[0]?.total).toBe(1);
    expect(warnings).toEqual([
      expect.stringContaining('"Q" no longer have exactly one correct answer'),
    ]);
  });

  it('replays a task as the student saw it', async () => {
    const nodes = [{ id: 'n1', params: { electionTimeoutMs: 5 } }, { id: 'n2' }, { id: 'n3' }];
    const commands = [{ atMs: 20, do: 'timeout', node: 'n2', origin: 'hand' }];
    const goal = { all: [{ when: 'stands', node: 'n2' }, { not: { when: 'stands', node: 'n1' } }] };
    const scene = {
      scenario: { ...scenario, nodes, params: {} },
      task: { text: 'Make n2 the only candidate.', goal },
    };
    expect((await grade(scene, { commands }, true)).students[0]?.total).toBe(1);
    expect((await grade(scene, { commands }, false)).students[0]?.total).toBe(0);
  });
});
