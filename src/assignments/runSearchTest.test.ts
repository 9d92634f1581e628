/**
 * Tests the systematic search on bugs that random faults rarely reach, and what a search test reports.
 *
 * @module-tag full
 */
import { expect, it } from 'vitest';
import { findCounterexample } from '../fuzz/search/findCounterexample';
import { resolveSearchOptions } from '../fuzz/search/searchOptions';
import { loadSearchTarget } from '../fuzz/search/searchTarget';
import { searchSystematically } from '../fuzz/systematic/systematicSearch';
import { loadProgram } from '../programs/loadProgram';
import { PROGRAM_EXAMPLES } from '../programs/examples';
import { runProgram } from '../programs/testing/runProgram';
import type { Result, Scenario } from '../scenario/types';
import { findAssignment } from './assignmentCatalog';
import { prepareProgram } from './prepareProgram';
import { runAssignmentTest } from './runAssignment';
import { edit } from './testing/editProgram';
import { readSolution } from './testing/sampleSolutions';
import { scaleTimeouts } from './testing/scaleTimeouts';
import type { Assignment, SearchTest, TestProgress } from './types';

const { bully: BULLY, 'raft-election': RAFT, 'chang-roberts': RING } = PROGRAM_EXAMPLES;
const [BULLY_TASK, RAFT_TASK, RING_TASK, ECHO_TASK] = [
  'bully',
  'raft-election',
  'ring',
  'echo-election',
].map(findAssignment) as [Assignment, Assignment, Assignment, Assignment];

/** A former leader still answers pings, so a node that gets its announcement last follows it forever. */
const LATE_ANNOUNCEMENT = edit(
  readSolution('bully-ping.txt'),
  ['if (s.leader !== null && from < s.leader) return;', ''],
  ['if (!m.leading) return elect(s, node);', ''],
);
/** The highest node now announces itself long after its restart, so no state change marks the time for that restart. */
const SLOW_WINNER = edit(LATE_ANNOUNCEMENT, ['if (higher.length === 0) return win(s, node);', '']);
/** A deposed leader's heartbeats keep the others from noticing that its successor has crashed. */
const KEEPS_BEATING = edit(
  readSolution('bully-epoch.txt'),
  ["node.cancelTimer('beat');", ''],
  ['Beat: follow', "Beat: (s: BullyState, node: any) => node.setTimer('suspect', SUSPECT_MS)"],
);
const FORGETS_VOTE = edit(readSolution('raft-election-check-quorum.txt'), [
  'node)) return retire(me, node);',
  'node)) return retire(Object.assign(me, { backs: 0 }), node);',
]);

function unwrap<T>(result: Result<T>): T {
  if (!result.ok) throw new Error(result.problems[0]?.problem);
  return result.value;
}

/** Runs only the systematic search, with a fifth of its usual budget unless told otherwise. */
async function explore(assignment: Assignment, program: string, effort = 0.2) {
  const prepared = unwrap(await prepareProgram(assignment, program));
  const target = { ...prepared, forcesTimeouts: assignment.earlyTimeouts ?? false };
  const options = resolveSearchOptions(target, { faults: assignment.faults });
  return searchSystematically(target, options, effort);
}

function runSearch(
  assignment: Assignment,
  program: string,
  search: SearchTest['search'],
  onProgress?: (progress: TestProgress) => void,
) {
  const tests = [{ name: 'Search', search }];
  return runAssignmentTest({ assignment: { ...assignment, tests }, program, test: 0 }, onProgress);
}

const listActions = (scenario: Scenario | undefined): readonly string[] => [
  ...new Set(scenario?.commands?.map((command) => command.do)),
];

it.each([0.7, 1, 2, 4, 10])('finds three rare bugs with timeouts scaled by %d', async (factor) => {
  for (const [assignment, program, effort, property] of [
    [BULLY_TASK, LATE_ANNOUNCEMENT, 0.2, /agreement|highestIdWins/],
    [BULLY_TASK, KEEPS_BEATING, 0.2, /agreement|highestIdWins/],
    [{ ...RAFT_TASK, faults: ['delay', 'duplicate'] }, FORGETS_VOTE, 0.04, /oneLeaderPerTerm/],
  ] as const) {
    const { finding } = await explore(assignment, scaleTimeouts(program, factor), effort);
    expect(finding?.violation.property).toMatch(property);
  }
});

it.each([
  ['the shortest timeouts', scaleTimeouts(SLOW_WINNER, 0.55)],
  ['the longest timeouts', scaleTimeouts(SLOW_WINNER, 9.9)],
  ['a random timeout', edit(SLOW_WINNER, ["'noAlive', REPLY_MS", "'noAlive', 200, 900"])],
  [
    'frequent pings and long timeouts',
    edit(SLOW_WINNER, ['REPLY_MS = 60', 'REPLY_MS = 4900'], ['PING_MS = 200', 'PING_MS = 10']),
  ],
])('times a restart so that two announcements cross, with %s', async (_name, program) => {
  const { finding } = await explore(BULLY_TASK, program, 0.4);
  expect(finding?.violation.explanation).toMatch(/n\d follows n\d/);
  expect(listActions(finding?.scenario)).toContain('restart');
});

it('crosses announcements in a cluster with other names, and only if restarts are allowed', async () => {
  const nodes = [40, 7, 900, 12].map((priority) => ({ id: String(priority), priority }));
  const scenario = { ...BULLY_TASK.scenario, nodes };
  const task = { ...BULLY_TASK, scenario };
  expect((await explore(task, SLOW_WINNER)).finding).not.toBeNull();
  expect((await explore({ ...task, faults: ['crash'] }, SLOW_WINNER)).finding).toBeNull();
});

it.each([
  [
    'polls the clock',
    edit(readSolution('raft-election-lease.txt'), ['} else {', '} else { s.vote = null;']),
    'pause',
  ],
  [
    'asks for votes before its disk write',
    edit(
      RAFT,
      ['votes: [] });\n      save(state, node);', 'votes: [] });'],
      ['countVote(state, node, node.id);', 'save(state, node); countVote(state, node, node.id);'],
    ),
    'restart',
  ],
  ['counts a vote twice', edit(RAFT, ['if (!state.votes.includes(voter)) ', '']), 'duplicate'],
])('turns an order of events into a run of a Raft that %s', async (_name, program, action) => {
  const { finding, summary } = await explore(RAFT_TASK, program, action === 'pause' ? 0.12 : 0.03);
  expect(summary.orders).not.toBeNull();
  expect(listActions(finding?.scenario)).toContain(action);
  expect(listActions(finding?.scenario)).not.toContain('deliver');
});

it('fires no timer early unless the assignment allows it', async () => {
  const assignment = { ...RAFT_TASK, faults: ['delay'], earlyTimeouts: false } as const;
  const { finding, summary } = await explore(assignment, FORGETS_VOTE, 0.02);
  expect(finding).toBeNull();
  expect(summary.orders?.timeouts).toBe(false);
});

it('pauses a ring that relies on a timer', async () => {
  const program = edit(
    RING,
    ["state.role = 'candidate';", "node.setTimer('giveUp', 900);"],
    [
      'onMessage: {',
      'onTimer: { giveUp(state, node) { state.leader ??= node.id; } }, onMessage: {',
    ],
  );
  const { finding } = await explore(RING_TASK, program);
  expect(listActions(finding?.scenario)).toEqual(['set', 'pause']);
});

it('tries several graphs for an echo that counts the messages of lower waves', async () => {
  const program = edit(PROGRAM_EXAMPLES['echo-election'], [
    'if (wave === state.wave) count',
    'count',
  ]);
  const scenario = { ...ECHO_TASK.scenario, params: { initiators: [3, 17, 5, 9] } };
  const { finding } = await explore({ ...ECHO_TASK, scenario }, program);
  expect(finding?.violation.property).toBe('hearsFromAll');
});

it('follows the winner that an assignment declares', async () => {
  const assignment = { ...BULLY_TASK, properties: ['lowestIdWins', 'agreement'] } as const;
  const mirrored = edit(
    BULLY,
    ['id > node.id', 'id < node.id'],
    ['from < node.id || from < state.leader', 'from > node.id || from > (state.leader ?? from)'],
  );
  expect((await explore(assignment, mirrored, 0.02)).finding).toBeNull();
  expect((await explore(assignment, BULLY, 0.02)).finding?.violation.property).toBe('lowestIdWins');
});

it('shrinks a race to a run that replays it', async () => {
  const result = await runSearch(BULLY_TASK, LATE_ANNOUNCEMENT, { runs: 120 });
  if (result.passed || result.scenario === null) throw new Error('Expected a failure with a run');
  const { commands = [] } = result.scenario;
  expect(commands.length).toBeLessThanOrEqual(5);
  const { facts } = await runProgram(LATE_ANNOUNCEMENT, result.scenario);
  const beliefs = facts.filter((fact) => fact.fact === 'belief' && fact.node === 'n1');
  expect(beliefs.slice(-2)).toMatchObject([{ leader: 'n3' }, { leader: 'n2' }]);
});

it('does not round a usual delay up to one that the assignment rules out', async () => {
  const program = edit(
    RING,
    ['{ id: node.id });', '{ id: node.id, first: true });'],
    [
      'ELECTION(state, node, { id }) {',
      "ELECTION(state, node, { id, first }) { if (first && node.now >= 15) throw 'late';",
    ],
  );
  const result = await runSearch({ ...RING_TASK, faults: [] }, program, { runs: 12 });
  expect(result).toMatchObject({
    scenario: { commands: [{ do: 'set', network: { delayMs: 15 } }] },
  });
});

it('says what a pass explored, and reports its progress', async () => {
  const shares: number[] = [];
  const result = await runSearch(RAFT_TASK, RAFT, { runs: 24 }, ({ done }) => shares.push(done));
  expect(result).toMatchObject({
    passed: true,
    explored: expect.stringMatching(
      /^No violation was found in 24 random runs\. A systematic search added \d+ runs.* orders of messages and timeouts .* This is not a proof/,
    ),
  });
  expect(shares.length).toBeGreaterThan(20);
  expect(shares).toEqual(shares.toSorted((a, b) => a - b));
  expect(shares.at(-1)).toBe(1);
});

it('ends the search, instead of failing a correct program that uses up its work budget', async () => {
  const program = edit(RING, [
    "state.role = 'candidate';",
    "state.padding = `${Math.random()}`.padEnd(30000, 'x');",
  ]);
  expect(await runSearch(RING_TASK, program, { maxEvents: 1000 })).toMatchObject({
    passed: true,
    explored: expect.stringContaining('ended early'),
  });
});

it('searches a program outside an assignment too, whatever ran before', async () => {
  const scenario = { v: 2, algorithm: 'custom', program: FORGETS_VOTE, nodes: 3 } as const;
  const loaded = await loadProgram(FORGETS_VOTE, { properties: ['oneLeaderPerTerm'] });
  const target = await loadSearchTarget(scenario, unwrap(loaded));
  const options = {
    property: 'oneLeaderPerTerm',
    faults: ['delay', 'duplicate'],
    runs: 24,
  } as const;
  const result = await findCounterexample(target, options);
  expect(result).toMatchObject({ found: true, verdict: 'bug', systematic: { found: true } });
  expect(await findCounterexample(target, options, { workers: 3 })).toEqual(result);
});
