/** Tests the conventions of log replication, and the initial commit index. The answers were calculated on paper. */
import { describe, expect, it } from 'vitest';
import { loadScenarioDocument } from '../../../scenario/loadScenario';
import { computeExerciseAnswer } from '../../../session/exercises/exerciseAnswer';
import type { ServerLogAnswer } from '../../../session/exercises/logAnswer';
import { runScenarioDocument } from '../../../session/testing/runScenarioDocument';
import { exercises } from '../exercise';

const PAPER = { backtracking: 'one', commitNotice: 'heartbeat', resend: 'heartbeat' };

const parseLogs = (text: string): object =>
  Object.fromEntries(text.split(' ').map((log, at) => [`n${at + 1}`, [...log].map(Number)]));

const write = (atMs: number): object => ({
  atMs,
  do: 'request',
  node: 'n1',
  op: { put: ['x', '1'] },
});

/** n1 leads. Also checks that the run ends by itself, and that every property holds. */
async function solve(
  logs: string,
  params: object,
  { initial, ...more }: { readonly initial?: object; readonly [key: string]: unknown } = {},
): Promise<readonly ServerLogAnswer[]> {
  const run = await runScenarioDocument({
    algorithm: 'raft',
    nodes: logs.split(' ').length,
    timing: 'textbook',
    params,
    initial: { leader: 'n1', logs: parseLogs(logs), ...initial },
    ...more,
  });
  expect(run.ended?.reason).toBe('quiet');
  expect(run.findings().filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
  return computeExerciseAnswer(run)?.log?.servers ?? [];
}

const listCommitTimes = (servers: readonly ServerLogAnswer[]): readonly string[] =>
  servers.map(({ commits }) => commits.map(({ at }) => at).join());

describe('backtracking', () => {
  it.each([
    ['one', ['7 6 5 4 3', '7 6 5 4', '7 6 5 4 3 2', '']],
    ['lastIndex', ['7 6 5 4 3', '7 4', '7 5 4 3 2', '']],
    // n2 has more entries of term 2 than the leader, whose own entry of that term is not skipped.
    ['term', ['7 3', '7 4', '7 5 2', '']],
  ])('%s tries these values of nextIndex', async (backtracking, expected) => {
    const [, ...followers] = await solve('124444 122222 124 1333 124444', {
      ...PAPER,
      backtracking,
    });
    expect(followers.map(({ nextIndexes }) => nextIndexes.join(' '))).toEqual(expected);
    expect(followers.map(({ rejections }) => rejections)).toEqual(
      expected.map((tried) => tried.split(' ').length - 1),
    );
    for (const { terms } of followers) expect(terms.join('')).toBe('124444');
  });

  it('counts a check that a write repeats only once', async () => {
    const [, behind] = await solve('1111 11 1111', PAPER, { commands: [write(0)] });
    expect(behind).toMatchObject({ rejections: 2, repeatedRejections: 1, nextIndexes: [5, 4, 3] });
  });

  it('does not count the rejection of a stale leader', async () => {
    const [, , ahead] = await solve('1 1 1', PAPER, { initial: { terms: { n3: 4 } } });
    expect(ahead).toMatchObject({ rejections: 0, repeatedRejections: 0 });
  });

  it('allows a long repair by one to delay a commit', async () => {
    const run = await runScenarioDocument({
      algorithm: 'raft',
      nodes: 2,
      params: { backtracking: 'one' },
      network: { delayMs: 10 },
      initial: { leader: 'n1', logs: parseLogs('1'.repeat(60)) },
      commands: [write(5)],
      untilMs: 900,
    });
    expect(run.findings().filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
  });
});

describe('the commit', () => {
  const commands = [write(2)];
  const lose = { atMs: 3, do: 'drop', message: 'n1>n3' };

  it.each([
    [{ heartbeatMs: 8 }, commands, ['4', '5', '5']],
    [{ heartbeatMs: 8, commitNotice: 'heartbeat' }, commands, ['4', '9', '9']],
    [{ heartbeatMs: 8, ...PAPER }, [...commands, write(5)], ['4,7', '6,9', '6,9']],
    [PAPER, commands, ['4', '', '']],
    [{ heartbeatMs: 8, ...PAPER }, [...commands, lose], ['4', '9', '9']],
    [{ heartbeatMs: 8, ...PAPER, resend: 'reply' }, [...commands, lose], ['4', '9', '11']],
  ])('with %j and %j is at the times %j', async (params, script, times) => {
    expect(listCommitTimes(await solve('  ', params, { commands: script }))).toEqual(times);
  });

  it('loses the write, and not the heartbeat that was sent just before it', async () => {
    const servers = await solve('  ', PAPER, { commands: [write(0), { ...lose, atMs: 1 }] });
    expect(servers.map(({ terms }) => terms)).toEqual([[1], [1], []]);
  });

  it.each([
    [{ initial: { down: ['n3'] }, commands }, ''],
    [{ commands: [{ atMs: 1, do: 'cut', from: 'n1', to: 'n3' }, ...commands] }, ''],
    [
      {
        commands: [
          { atMs: 1, do: 'cut', from: 'n1', to: 'n3' },
          ...commands,
          { atMs: 60, do: 'heal' },
        ],
      },
      '65',
    ],
  ])('ends although heartbeats resend to a server out of reach: %j', async (more, time) => {
    const servers = await solve('  ', { heartbeatMs: 8, ...PAPER }, more);
    expect(listCommitTimes(servers)).toEqual(['4', '9', time]);
  });
});

describe('initial.commitIndex', () => {
  it('is where a server starts, also if a leader could not commit that entry by counting', async () => {
    const initial = { terms: { n1: 3 }, commitIndex: { n1: 2, n2: 1 } };
    const servers = await solve('112 112 1', PAPER, { initial });
    expect(servers.map(({ commitIndex }) => commitIndex)).toEqual([2, 2, 2]);
    expect(listCommitTimes(servers)).toEqual(['', '1', '5']);
  });

  it.each([
    ['raft', '11 11 1', { n3: 2 }, {}, /log of n3 ends at index 1/],
    ['raft', '11 1 1', { n1: 2 }, {}, /no majority stores it/],
    ['raft', '124 12 12 1 13', { n1: 2 }, {}, /without it could be elected/],
    ['raft', '11 11 1', { n1: 2 }, { leader: 'n3' }, /the leader, n3, lacks it/],
    ['raft', '1 1 1', { n9: 1 }, {}, /n9/],
    ['zookeeper-fle', '1 1 1', { n1: 1 }, {}, /does not support an initial commit index/],
    ['etcd', '  ', { n1: 0 }, { logs: undefined }, /does not support an initial commit index/],
  ])('is refused in %s for %s with %j', async (algorithm, logs, commitIndex, more, expected) => {
    const initial = { logs: parseLogs(logs), commitIndex, ...more };
    const document = { v: 2, algorithm, nodes: logs.split(' ').length, initial };
    const loaded = await loadScenarioDocument(JSON.parse(JSON.stringify(document)), 'file');
    expect(loaded.ok ? [] : loaded.problems).toMatchObject([
      {
        path: expect.stringMatching(/^initial\.commitIndex/),
        problem: expect.stringMatching(expected),
      },
    ]);
  });
});

it.each([
  ['124 12 12 1 13', 1],
  ['124 124 124 1 13', 3],
  ['11 11 1', 2],
  ['1  ', 0],
  ['11 11 1 1', 1],
])('finds that the logs %j are safe up to index %i', async (logs, safeIndex) => {
  const run = await runScenarioDocument({
    algorithm: 'raft',
    nodes: logs.split(' ').length,
    timing: 'textbook',
    initial: { logs: parseLogs(logs) },
  });
  expect(computeExerciseAnswer(run)?.log?.safeIndex).toBe(safeIndex);
});

it('attributes to the paper only the options that it prescribes, and not when entries are resent', () => {
  const attributed = exercises['default']!.conventions.flatMap(({ id, options }) =>
    options.filter(({ label }) => label.includes('paper')).map(({ value }) => `${id} ${value}`),
  );
  expect(attributed).toEqual([
    'rejectedCandidate candidate',
    'backtracking one',
    'commitNotice heartbeat',
  ]);
});
