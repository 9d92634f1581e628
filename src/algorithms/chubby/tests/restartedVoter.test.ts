/** A replica that votes and then restarts must not count toward the old master's majority too. */
import { expect, it } from 'vitest';
import { readLesson } from '../../../lessons';
import { unwrap } from '../../../lessons/testing/loadTestLesson';
import { gradeAtOnce, toSubmissionUrl } from '../../../grading/testing/sampleHomework';
import { FIRST_REVISION, withFormerAlgorithm } from '../../../scenario/versions/formerReleases';
import type { Scenario } from '../../../scenario/types';
import { algorithm } from '../index';
import { runChubbyScenario } from './runScenario';

/** n4 votes for n5, restarts and gets n1's RENEW. n3 gets n5's request after its promise to n1 has expired. */
const scenario: Scenario = {
  v: 2,
  algorithm: 'chubby',
  nodes: 5,
  params: { clients: 0, backoffMs: [5000, 9000] },
  network: { delayMs: 10, links: { 'n5>n3': { delayMs: 2000 } } },
  commands: [
    { atMs: 0, do: 'cut', from: 'n1', to: 'n5' },
    { atMs: 0, do: 'cut', from: 'n1', to: 'n4' },
    { atMs: 1, do: 'timeout', node: 'n1' },
    { atMs: 100, do: 'cut', from: 'n1', to: 'n3' },
    { atMs: 1100, do: 'timeout', node: 'n5' },
    { atMs: 1200, do: 'crash', node: 'n4' },
    { atMs: 1300, do: 'restart', node: 'n4' },
    { atMs: 1400, do: 'heal' },
    { atMs: 1400, do: 'cut', from: 'n1', to: 'n3' },
  ],
  untilMs: 4000,
};

it.each([
  ['now', algorithm, ['n5']],
  [
    'in the first release',
    withFormerAlgorithm({ scenario, algorithm }, FIRST_REVISION).algorithm,
    ['n1', 'n5'],
  ],
])('has the expected masters after a voter restarts, %s', (_, version, masters) => {
  const run = runChubbyScenario(scenario, version).to(3200);
  expect(run.view.ids.filter((id) => run.replica(id).role === 'master')).toEqual(masters);
});

it.each([
  [{ revision: 2 }, 1],
  [{}, 0],
] as const)(
  'scores the two masters of 0.3.0 in a submission with %j as %i',
  async (release, points) => {
    const task = { text: 'Get two masters.', goal: { when: 'broken' } };
    const scenes = [{ title: 'Q', scenario, task }];
    const lesson = unwrap(await readLesson({ v: 1, title: 'T', mode: 'homework', scenes }));
    const answers = [
      { questionId: 'Q', instanceHash: lesson.scenes[0]!.instanceHash, commands: [] },
    ];
    const url = toSubmissionUrl({ v: 1, lesson: 'T', studentId: '1', answers, ...release });
    const { students } = await gradeAtOnce(lesson, [
      { path: 'a.txt', content: new TextEncoder().encode(url) },
    ]);
    expect(students[0]?.total).toBe(points);
  },
);
