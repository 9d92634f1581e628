/**
 * Tests how instances are drawn, rejected and put together into a student's lesson.
 *
 * @module-tag full
 */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { RandomStream } from '../../lib/seededRandomStream';
import { getCandidateIds } from '../../scenario/expandNodeList';
import {
  describeInstance,
  listOfferedNodes,
  finishSceneDryRun,
  hasVariants,
  instantiateLesson,
  instantiateScene,
  normalizeStudentId,
  readLesson,
  readLessonText,
  sampleAnswerSpread,
  suggestTemplate,
} from '../index';
import { ask, listProblems, loadScene, loadScenes, unwrap } from '../testing/loadTestLesson';
import { drawRaftLogs } from './drawLogs';
import { listSeeds } from '../../lib/testing/testDepth';

const homework = unwrap(
  await readLessonText(
    readFileSync(new URL('../../../examples/homework.json', import.meta.url), 'utf8'),
  ),
);
const RAFT = { v: 2, algorithm: 'raft', nodes: 5, timing: 'textbook' };

it('treats an ID as the same after a spreadsheet has changed it', () => {
  const spellings = [
    '1234567',
    ' 001234567 ',
    '1234567.0',
    '1.234567E+06',
    '="01234567"',
    "'1234567",
    '1,234,567',
    '１２３４５６７',
  ];
  expect(new Set(spellings.map(normalizeStudentId))).toEqual(new Set(['1234567']));
  expect(['AB 007', 'ab7', '12.5', '0'].map(normalizeStudentId)).toEqual([
    'ab007',
    'ab7',
    '12.5',
    '0',
  ]);
});

it('gives a student an ordinary lesson, with one scene of each pool', async () => {
  const titles = new Set<string>();
  for (const studentId of ['1', '2', '3', '4', '5', '6']) {
    const { lesson, scenes } = unwrap(await instantiateLesson(homework, studentId));
    expect(scenes.map(({ questionId }) => questionId)).toEqual([
      'Bully',
      'Raft votes',
      'Who wins',
      'Force an election',
    ]);
    expect(hasVariants(lesson)).toBe(false);
    const reread = unwrap(await readLesson(lesson, 'link'));
    expect(reread.scenes.map(({ scenario }) => scenario)).toEqual(
      scenes.map(({ scenario }) => scenario),
    );
    titles.add(lesson.scenes[2]!.title);
  }
  expect(titles).toEqual(new Set(['ZooKeeper', 'List ring']));
});

it('keeps a part with the scene of the pool whose run it shares', async () => {
  const lesson = await loadScenes(
    { pool: 'a', part: 'Section', vary: { ids: true } },
    { pool: 'a', scenario: 'ring/coulouris', vary: { ids: true } },
    { pool: 'b', sameRunAs: '1' },
    { pool: 'b', sameRunAs: '2' },
  );
  const pairs = new Set<string>();
  for (const studentId of ['1', '2', '3', '4', '5', '6']) {
    const { scenes } = unwrap(await instantiateLesson(lesson, studentId));
    expect(scenes[1]?.scenario).toBe(scenes[0]?.scenario);
    expect(scenes[0]?.scene.part).toBe('Section');
    pairs.add(scenes.map(({ scene }) => scene.title).join());
  }
  expect(pairs).toEqual(new Set(['1,3', '2,4']));
});

it('renames the nodes that a scene names by their rank', async () => {
  const options = [
    { text: '6', right: { when: 'seated', node: 6 } },
    { text: '0', right: { when: 'seated', node: 0 } },
  ];
  const template = await loadScene({
    vary: { nodes: 10, ids: true },
    ask: { text: 'Who?', options },
  });
  const { scenario, scene } = unwrap(instantiateScene(template, 'key'));
  const ids = getCandidateIds(scenario.nodes);
  expect(scenario.initial).toEqual({ leader: ids[9], down: [ids[9]] });
  expect(scene.ask?.options).toEqual(
    [ids[8], ids[0]].map((node) => ({ text: node, right: { when: 'seated', node } })),
  );
});

it('draws logs that match, with one leader per term', () => {
  for (const seed of listSeeds(300).map((one) => one - 1)) {
    const logs = Object.values(
      drawRaftLogs(new RandomStream(String(seed)), ['a', 'b', 'c', 'd', 'e']),
    );
    for (const log of logs) {
      const isSorted = log.every((term, at) => term >= (log[at - 1] ?? 1));
      const isMatching = logs.every((other) =>
        log.every(
          (term, at) =>
            other[at] !== term || String(other.slice(0, at)) === String(log.slice(0, at)),
        ),
      );
      // A term has one leader, so its entries start at the same index in every log.
      const hasOneLeader = logs.every((other) =>
        log.every((term) => [-1, log.indexOf(term)].includes(other.indexOf(term))),
      );
      expect([isSorted, isMatching, hasOneLeader], JSON.stringify(logs)).toEqual([
        true,
        true,
        true,
      ]);
    }
  }
});

it.each([
  [
    'the order of simultaneous messages',
    { scenario: RAFT, vary: { starters: 2 }, ...ask('node', 'leader') },
  ],
  [
    'the only node that starts is the winner',
    {
      scenario: {
        v: 2,
        algorithm: 'bully',
        nodes: 2,
        timing: 'textbook',
        initial: { leader: 'n1' },
      },
      vary: { starters: 1 },
    },
  ],
  [
    'no message of the kind',
    { vary: { ids: true }, ...ask('number', 'messages', { messageType: 'PING' }) },
  ],
  [
    'solved without any action',
    { vary: { ids: true }, task: { text: 'x', goal: { when: 'seated' } } },
  ],
  ['too few nodes', { vary: { nodes: 3 } }],
])('explains that a template has no instance because of %s', async (reason, scene) => {
  const drawn = instantiateScene(await loadScene(scene), 'key');
  expect(drawn.ok ? drawn.value.scenario : drawn.problems[0]?.problem).toContain(reason);
});

it.each([
  [[{ vary: { logs: true } }], /vary.logs: This bully scenario cannot vary "logs"/],
  [[{ vary: { ids: [1, 5] } }], /too few IDs for 8 nodes/],
  [[{ vary: { down: 7 } }], /fewer than two are up/],
  [[{ sameRunAs: '2' }, {}], /No earlier scene is titled "2"/],
  [[{ pool: 'a' }, { pool: 'a' }, { sameRunAs: '1' }], /Only some students get "1"/],
  [[{ pool: 'a' }, { pool: 'a', ...ask('node', 'leader') }], /not graded like "1"/],
  [[{ pool: '2' }, {}], /outside the pool is also named "2"/],
])('rejects %j', async (scenes, problem) => {
  expect(await listProblems(...scenes)).toMatch(problem);
});

it.each([
  'bully/cs425',
  'ring/coulouris',
  'ring/chang-roberts-worst',
  'raft/figure-7-a',
  'zookeeper-fle/by-zxid',
  'raft/old-leader',
])('suggests a template for %s that gives different instances', async (scenario) => {
  const vary = suggestTemplate(await loadScene({ scenario }));
  const spread = unwrap(
    sampleAnswerSpread(await loadScene({ scenario, vary, ...ask('node', 'leader') }), 3),
  );
  expect(spread.distinctInstances).toBe(3);
});

it('states the givens and the conventions', async () => {
  const scenario = {
    ...RAFT,
    nodes: 3,
    initial: { down: ['n3'], logs: { n1: [1, 2], n2: [1] } },
    commands: [
      { atMs: 0, do: 'partition', groups: [['n1'], ['n2', 'n3']] },
      { atMs: 0, do: 'timeout', node: 'n2' },
      { atMs: 9, do: 'heal' },
    ],
  };
  expect(describeInstance(await loadScene({ scenario, until: { atMs: 5 } })))
    .toMatchInlineSnapshot(`
      [
        "Servers n1, n2 and n3 run Raft. The current term is 2.",
        "Server n3 is down. The network is partitioned into {n1} and {n2, n3}. Server n2 starts an election.",
        "Logs (the term of each entry): n1 has [1 2], n2 has [1], n3 has [].",
        "No other election starts, and a candidate that loses does not retry. A candidate becomes a follower once too many servers have refused it. Log replication is not part of the election.",
        "Every message takes one round (one message delay). Count messages to crashed servers too. A message that is lost counts as sent. Consider only what happens up to and including time 5.",
      ]
    `);
});

it('states only what the questions need', async () => {
  const messages = { type: 'number', of: 'messages', messageType: 'ELECTION' } as const;
  const counting = await loadScene({
    scenario: 'bully/tanenbaum',
    ask: { text: '?', answer: messages },
  });
  const winner = await loadScene({
    scenario: 'bully/tanenbaum',
    ask: { text: '?', answer: { type: 'node', of: 'leader' } },
  });
  expect(describeInstance(winner)).toHaveLength(2);
  expect(describeInstance(counting).at(-1)).toContain('Count messages to crashed nodes too.');
  expect(describeInstance(winner, { parts: [winner.scene, counting.scene] })).toEqual(
    describeInstance(counting),
  );
});

it('does not offer a candidate as its own voter', async () => {
  const ask = { text: '?', answer: { type: 'nodes', of: 'voters' } } as const;
  const scene = await loadScene({ scenario: 'raft/figure-8-d', ask });
  expect(listOfferedNodes(finishSceneDryRun(scene))).toEqual(['S1', 'S2', 'S3', 'S4']);
});
