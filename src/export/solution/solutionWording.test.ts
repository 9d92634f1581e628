/**
 * Sentences of worked solutions and logs that once misled or repeated themselves.
 *
 * @module-tag full
 */
import { expect, it } from 'vitest';
import { runProgram, withOnStart } from '../../programs/testing/runProgram';
import { runScenarioDocument } from '../../session/testing/runScenarioDocument';
import { formatNarratedLog } from '../narratedLog';
import { renderSolutionHtml } from './solutionDocument';
import { solveExercise } from './workedSolution';

const play = (scenario: object) => runScenarioDocument({ timing: 'textbook', ...scenario });

async function solve(scenario: object): Promise<string> {
  const run = await play(scenario);
  const result = await solveExercise(run.scenario, run.algorithm);
  if (!result.ok) throw new Error(result.reason);
  return renderSolutionHtml(result.solution).replace(/<(style|svg).*?<\/\1>|<[^>]+>/gs, ' ');
}

it('closes after the last round, whether or not messages arrive then', async () => {
  const line = { algorithm: 'floodmax', nodes: [1, 2, 9, 3, 4], topology: { kind: 'line' } };
  expect(await solve(line)).toContain('After round 4');
  const optimized = await solve({ ...line, params: { optimized: true } });
  expect(optimized).toContain('After round 4');
  expect(optimized).not.toMatch(/[Rr]ound 5|optimized =/);
});

it.each([[[1, 2, 3]], [['x', 'y', 'z']]])(
  'calls the servers %j servers throughout',
  async (nodes) => {
    const commands = [
      { atMs: 0, do: 'timeout', node: nodes.slice(0, 2) },
      { atMs: 6, do: 'clock', node: nodes[2], ppm: 1000 },
    ];
    const text = await solve({ algorithm: 'raft', nodes, commands });
    expect(text).toContain(`Already voted for server ${nodes[0]}`);
    expect(text).toContain(`Server ${nodes[2]}'s clock`);
    expect(text).not.toMatch(/\bnodes? [\dxyz]\b/i);
  },
);

it('keeps what a program logs, even if it reads like a caption', async () => {
  const program = withOnStart("console.log('n1 restarts.'); console.log('n1 restarts again.');");
  const run = await runProgram(program, { nodes: 1 });
  const lines = formatNarratedLog(run, { fromUs: 0, toUs: 0 }, true);
  expect(lines.flatMap((line) => line.split('log: ').slice(1))).toEqual([
    'n1 restarts.',
    'n1 restarts again.',
  ]);
});

it.each([
  ['bully', 'crash', [3], /^Node 3 restarts\. It has the highest ID/],
  ['bully', 'crash', [1, 3], /^Node 1 restarts and sends ELECTION/],
  ['bully', 'wipe', [1], /^Node 1 restarts with an empty disk and sends ELECTION/],
  ['raft', 'wipe', [1], /^Node 1 restarts with an empty disk\. It starts in term 0/],
])('reports a restart once: %s after a %s of %j', async (algorithm, fault, node, expected) => {
  const commands = [
    { atMs: 1, do: fault, node },
    { atMs: 5, do: 'restart', node },
  ];
  const scenario = { algorithm, nodes: [1, 2, 3], commands };
  const lines = formatNarratedLog(await play(scenario), { fromUs: 5000, toUs: 5000 }, true);
  const restarts = lines.filter((line) => line.includes(' restart'));
  expect(restarts).toHaveLength(node.length);
  expect(restarts[0]?.replace('5 delays  ', '')).toMatch(expected);
  const [, steps = ''] = (await solve(scenario)).split(' Solution ');
  expect(steps.match(/ restarts?\b/g)).toHaveLength(node.length);
});

const PRE_VOTE = { algorithm: 'raft', nodes: [1, 2, 3], params: { preVote: true } };

it('does not blame the votes of a former leader for a later failed pre-vote', async () => {
  const commands = [
    { atMs: 0, do: 'timeout', node: 1 },
    { atMs: 8, do: 'crash', node: 1 },
    { atMs: 11, do: 'timeout', node: 2 },
  ];
  expect(await solve({ ...PRE_VOTE, commands })).toContain(
    'No node wins in the end. Server 1 is no longer the leader, and no candidate has the support of a majority (2 of 3) at the end.',
  );
});

it('credits neither votes nor a win to a leader that never stood for election', async () => {
  const commands = [{ atMs: 3, do: 'timeout', node: 3 }];
  const text = await solve({ ...PRE_VOTE, initial: { leader: 1 }, commands });
  expect(text).toContain('Server 1 is the leader at the end.');
  expect(text).not.toContain('Votes for');
});

it('tells of a leader that steps down in an otherwise silent round', async () => {
  const params = { checkQuorum: true, electionTimeoutMs: [6, 6] };
  const commands = [{ atMs: 3, do: 'crash', node: [2, 3] }];
  const text = await solve({ ...PRE_VOTE, params, initial: { leader: 1 }, commands, untilMs: 20 });
  expect(text).toContain('steps down');
});

it('says when a majority of votes arrives too late', async () => {
  const commands = [
    { atMs: 0, do: 'timeout', node: 1 },
    { atMs: 3, do: 'timeout', node: 1 },
    { atMs: 4, do: 'crash', node: 2 },
  ];
  expect(await solve({ ...PRE_VOTE, initial: { down: [3] }, commands })).toContain(
    'Server 1 needs 2 votes, but its attempt ends before enough of these arrive.',
  );
});

it('calls no round silent in which replies to heartbeats arrive', async () => {
  const commands = [
    { atMs: 0, do: 'timeout', node: 1 },
    { atMs: 9, do: 'timeout', node: 3 },
  ];
  expect(await solve({ ...PRE_VOTE, commands })).toMatch(/Rounds 7 to 9\s+No election message/);
});

it('states the term of the servers that have none of their own', async () => {
  const initial = { logs: { 1: [1, 5], 2: [1, 5], 3: [1] }, terms: { 3: 1 } };
  const commands = [{ atMs: 0, do: 'timeout', node: 1 }];
  expect(await solve({ ...PRE_VOTE, initial, commands })).toContain('other server is in term 5.');
});

it('counts rounds if all links are slow, and names a winner that crashes at once', async () => {
  const commands = [
    { atMs: 0, do: 'timeout', node: 1 },
    { atMs: 7, do: 'crash', node: 1 },
  ];
  const text = await solve({
    algorithm: 'raft',
    nodes: [1, 2, 3],
    network: { delayMs: 3 },
    commands,
  });
  expect(text).toContain(
    'No node is the leader at the end. The live nodes agree on server 1, which has crashed.',
  );
  expect(text).toContain('and 6 rounds.');
});

it('tells of a coordinator that crashes while its announcements travel, in rounds', async () => {
  const commands = [
    { atMs: 0, do: 'timeout', node: 1 },
    { atMs: 15, do: 'crash', node: 3 },
  ];
  const params = { okWaitMs: 20, coordinatorWaitMs: 40 };
  const text = await solve({
    algorithm: 'bully',
    nodes: [1, 2, 3],
    network: { delayMs: 10 },
    params,
    commands,
  });
  expect(text).toContain('Node 3 declares itself the leader and later crashes');
  expect(text).toContain('waits 20 rounds');
  expect(text).not.toContain('message delay');
});

const solveCrashedWinner = (links: object, ...later: object[]) =>
  solve({
    algorithm: 'bully',
    nodes: [1, 2, 3, 4, 5, 6, 7, 8],
    initial: { leader: 8, down: [8] },
    commands: [{ atMs: 0, do: 'timeout', node: 5 }, { atMs: 4, do: 'crash', node: 7 }, ...later],
    network: { links },
  });

it('tells the deliveries in the round of a crash', async () => {
  const text = await solveCrashedWinner({ '6>7': { delayMs: 3 }, '7>6': { delayMs: 3 } });
  expect(text).toMatch(/crashes\. Nodes 1[^.]* follow node 7/);
});

it('names a node that follows the crashed coordinator instead of the winner', async () => {
  const text = await solveCrashedWinner(
    { '7>1': { delayMs: 9 } },
    { atMs: 5, do: 'timeout', node: 6 },
  );
  expect(text).toContain('Node 1 follows another leader at the end');
});

it('does not blame an unanswered ELECTION if a late announcement ends the election', async () => {
  const links = { '7>6': { delayMs: 4 }, '6>2': { delayMs: 4 } };
  const text = await solveCrashedWinner(links, { atMs: 7, do: 'timeout', node: 6 });
  expect(text).toContain('Node 6 ends up following node 7, but no live node');
});

it('gives fractional times exactly', async () => {
  const text = await solve({
    algorithm: 'raft',
    nodes: [{ id: 1, params: { electionTimeoutMs: 25.5 } }, 2],
    network: { links: { '1>2': { delayMs: 2.25 } } },
  });
  expect(text).toMatch(/Time 25\.5 \(round 26\).*has waited 25\.5 .*Time 27\.75 /s);
});

it('takes no time from the random delay to a crashed node', async () => {
  const scenario = {
    algorithm: 'raft',
    timing: undefined,
    nodes: [1, { id: 2, params: { electionTimeoutMs: 100 } }, 3],
    initial: { leader: 1, down: [1] },
    network: { links: { '2>3': { delayMs: 1.25 }, '3>2': { delayMs: 1.25 } } },
    untilMs: 200,
  };
  const text = await solve(scenario);
  expect(text).toContain('and 2.5 ms.');
  expect(await solve({ ...scenario, seed: '2' })).toBe(text);
});

it('does not call an unchallenged leader the winner', async () => {
  expect(await solve({ algorithm: 'raft', nodes: [1, 2, 3], initial: { leader: 1 } })).toContain(
    'Server 1 is the leader at the end. No election message is sent.',
  );
});

it('follows a repair to its end if there is no election', async () => {
  const initial = { leader: 'n1', logs: { n1: [1, 3], n2: [1, 2], n3: [1, 3] } };
  const text = await solve({ algorithm: 'raft', nodes: 3, initial });
  expect(text).toMatch(/Time 2 \(round 3\).*n2 deletes/s);
  expect(text).not.toContain('After the election');
});
