/**
 * Tests what the steps of a test check, and that they follow a program's own pace.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { PROGRAM_EXAMPLES } from '../programs/examples';
import { findAssignment } from './assignmentCatalog';
import { runAssignment } from './runAssignment';
import { edit } from './testing/editProgram';
import type { Assignment, ScriptedTest, TestResult } from './types';

const { 'chang-roberts': RING, bully: BULLY, 'raft-election': RAFT } = PROGRAM_EXAMPLES;

/** Runs a test of a built-in assignment, or a test of its own on that assignment's cluster. */
async function runTest(
  id: string,
  test: string | Omit<ScriptedTest, 'name'>,
  program: string,
  changes: Partial<Assignment> = {},
): Promise<TestResult | undefined> {
  const assignment = findAssignment(id) as Assignment;
  const tests =
    typeof test === 'string'
      ? assignment.tests.filter(({ name }) => name === test)
      : [{ name: 'Test', seeds: 1, ...test }];
  return (await runAssignment({ ...assignment, ...changes, tests }, program)).tests[0];
}

const failure = (text: string): object => ({
  passed: false,
  actual: expect.stringContaining(text),
});
const cleanPass = { name: expect.any(String), passed: true, runs: expect.any(Number) };

const createRing = (start: string, receive: string): string => `export default {
  init: () => ({ leader: null, seen: [] }),
  onStart(state, node) { ${start} },
  onMessage: { M(state, node, m, from) { ${receive} } },
};`;
const LAP = "state.seen.push(m.id); if (m.id !== node.id) node.send(node.next, 'M', m);";

describe('IDs must come from messages', () => {
  const run = (program: string) => runTest('ring', 'IDs in any order', program);

  it.each([
    [
      'counts empty messages',
      createRing(
        "node.send(node.next, 'M');",
        `if (state.seen.push(0) < node.all.length) node.send(node.next, 'M');
         else state.leader = Math.max(...node.all);`,
      ),
    ],
    [
      'lets only the highest node start',
      edit(RING, [
        "node.send(node.next, 'ELECTION', { id: node.id });",
        "if (node.peers.every((id) => id < node.id)) node.send(node.next, 'ELECTION', { id: node.id });",
      ]),
    ],
    [
      'drops every ID but the highest',
      edit(RING, ['id > node.id', 'id !== node.id && id === Math.max(...node.all)']),
    ],
  ])('fails a ring that %s', async (_name, program) => {
    expect(await run(program)).toMatchObject(failure('took that ID from `node.all`'));
  });

  it('accepts the size of the ring, and IDs in any encoding', async () => {
    const program = createRing(
      "node.send(node.next, 'M', { id: node.id.toString(3) });",
      `state.seen.push(parseInt(m.id, 3));
       if (state.seen.length < node.all.length) node.send(node.next, 'M', m);
       else state.leader = Math.max(...state.seen);`,
    );
    expect(await run(program)).toEqual(cleanPass);
  });

  it.each([
    ['sends the list', '{ id: node.id, ring: node.all }', 'state.seen', 'line 3'],
    ['sends IDs, but picks the winner from the list', '{ id: node.id }', 'node.all', 'line 4'],
  ])('adds a note if the program %s', async (_name, body, ids, line) => {
    const program = createRing(
      `node.send(node.next, 'M', ${body});`,
      `${LAP} if (m.id === node.id) state.leader = Math.max(...${ids});`,
    );
    expect(await run(program)).toMatchObject({
      passed: true,
      notes: [expect.stringMatching(`read other nodes' IDs .* ${line}`)],
    });
  });

  it('also watches the echo election', async () => {
    const echo = PROGRAM_EXAMPLES['echo-election'];
    const runEcho = (program: string) => runTest('echo-election', 'Two waves on a line', program);
    expect(await runEcho(echo)).toEqual(cleanPass);
    expect(
      await runEcho(edit(echo, ['heard: 0,', 'heard: 0, known: [...node.peers],'])),
    ).toMatchObject({ notes: [expect.stringContaining("other nodes' IDs")] });
  });
});

it.each([
  ['node.neighbors', 'node.neighbors'],
  ['node.previous', '[node.previous, node.next]'],
])('accepts a ring that sends both ways through %s', async (_name, neighbors) => {
  const program = createRing(
    `for (const to of ${neighbors}) node.send(to, 'M', { id: node.id });`,
    `state.seen.push(m.id);
     if (m.id === node.id) state.leader = Math.max(...state.seen);
     else for (const to of ${neighbors}) if (to !== from) node.send(to, 'M', m);`,
  );
  expect(await runTest('ring', 'IDs in any order', program)).toEqual(cleanPass);
});

it('still enforces neighborsOnly in a full mesh', async () => {
  const program = createRing("node.broadcast('M');", '');
  const scenario = { nodes: 5 };
  expect(
    await runTest('ring', { steps: [{ expect: 'leader' }] }, program, { scenario }),
  ).toMatchObject(failure('not its neighbor'));
});

it('counts the messages that follow the agreement toward the budget', async () => {
  const program = edit(RING, [
    'ELECTED(state, node, { id }) {',
    `NOISE() {},
     ELECTED(state, node, { id }) {
       if (id === node.id) for (let i = 0; i < 400; i++) node.send(node.next, 'NOISE');`,
  ]);
  expect(await runTest('ring', 'Message budget', program)).toMatchObject(
    failure('400 of them after all nodes knew the leader'),
  );
});

/** Makes a program ignore all messages for a second after each start. */
const withSleep = (
  program: string,
): string => `${edit(program, ['export default', 'const awake ='])}
export default {
  init: (node, saved) => ({ ...awake.init(node, saved), asleep: true }),
  onStart: (state, node) => node.setTimer('wake', 1000),
  onMessage: Object.fromEntries(Object.entries(awake.onMessage).map(([type, handle]) =>
    [type, (state, ...rest) => { if (!state.asleep) handle(state, ...rest); }])),
  onTimer: { ...awake.onTimer, wake(state, node) { state.asleep = false; awake.onStart(state, node); } },
};`;

const WAITS_FOREVER = edit(BULLY, [
  "node.cancelTimer('answerTimeout');\n      node.setTimer('leaderTimeout', 400);",
  "node.cancelTimer('answerTimeout');",
]);

describe.each([
  ['bully', 'A crash during the election', BULLY, WAITS_FOREVER, 'has no leader'],
  ['bully', 'A crash before the announcement', BULLY, WAITS_FOREVER, 'has no leader'],
  [
    'raft-election',
    'Votes survive a restart',
    RAFT,
    edit(RAFT, [', votedFor: state.votedFor }', ' }']),
    'both became the leader',
  ],
  [
    'raft-election',
    'Crashes during disk writes',
    RAFT,
    edit(
      RAFT,
      ['votes: [] });\n      save(state, node);', 'votes: [] });'],
      ['countVote(state, node, node.id);', 'save(state, node); countVote(state, node, node.id);'],
    ),
    'restarted in term',
  ],
  [
    'raft-election',
    'The winner restarts',
    RAFT,
    edit(RAFT, [
      'votedFor: state.votedFor }',
      'votedFor: state.votedFor === node.id ? null : state.votedFor }',
    ]),
    'both became the leader',
  ],
  [
    'raft-election',
    'A late vote',
    RAFT,
    edit(RAFT, ['term === state.term && granted', 'granted']),
    'A majority is',
  ],
])('%s, %s', (id, test, correct, buggy, text) => {
  it('reaches its situation if the program sleeps first', async () => {
    expect(await runTest(id, test, withSleep(buggy))).toMatchObject(failure(text));
    expect(await runTest(id, test, withSleep(correct))).toEqual(cleanPass);
  });
});

it('says so if the situation cannot arise, and still checks the rest', async () => {
  const silent = edit(
    BULLY,
    ["node.send(id, 'ELECTION')", 'void 0'],
    ["'answerTimeout', 100", "'answerTimeout', 200 * (6 - node.id)"],
  );
  const test = 'A crash before the announcement';
  expect(await runTest('bully', test, silent)).toMatchObject({
    passed: true,
    notes: [expect.stringContaining('did not arise, because n4 did not answer')],
  });
  const idle =
    'export default { init: () => ({ leader: null, term: 0 }), onStart() {}, onMessage: {} };';
  expect(await runTest('bully', test, idle)).toMatchObject(failure('has no leader'));
  expect(await runTest('raft-election', 'A late vote', idle)).toMatchObject({
    notes: [expect.stringContaining('n2 did not start an election')],
  });
});

it('does not fire the timer of a paused node early when a later step resumes the node', async () => {
  const program = `export default {
    init: () => ({ leader: null }),
    onStart: (state, node) => node.setTimer('decide', 400),
    onMessage: {},
    onTimer: { decide(state, node) { state.leader = node.now < 400 ? 0 : 3; } },
  };`;
  const steps = [
    { do: 'pause', node: 'n1', forMs: 5000 },
    { do: 'wait', forMs: 50 },
    { do: 'resume', node: 'n1' },
    { expect: 'leader' },
  ] as const;
  expect(await runTest('bully', { scenario: { nodes: 3 }, steps }, program)).toEqual(cleanPass);
});

describe('the expected leader', () => {
  const elect = { steps: [{ expect: 'leader' }] } as const;

  it('can be a given node', async () => {
    const run = (node: string) =>
      runTest('ring', { steps: [{ expect: 'leader', node }] }, RING, { properties: ['agreement'] });
    expect(await run('24')).toEqual(cleanPass);
    expect(await run('5')).toMatchObject({
      expected: expect.stringContaining('all nodes agree on node 5 as the leader'),
    });
  });

  it('can be the lowest ID', async () => {
    const changes = { properties: ['lowestIdWins', 'lowestInitiatorWins'] } as const;
    const lowest = edit(RING, ['id > node.id', 'id < node.id']);
    expect(await runTest('ring', elect, lowest, changes)).toEqual(cleanPass);
    expect(await runTest('ring', elect, RING, changes)).toMatchObject(
      failure('the lowest initiator is node 3'),
    );
    expect(await runTest('ring', elect, RING, { properties: ['lowestIdWins'] })).toMatchObject({
      expected: expect.stringContaining('node 3 (the lowest ID among them)'),
    });
    expect(await runTest('bully', elect, BULLY, { properties: ['defersToLowerId'] })).toMatchObject(
      failure('although n1 was up'),
    );
  });
});
