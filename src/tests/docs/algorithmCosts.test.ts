/** Checks the message counts and times in docs/reference/algorithms.md against runs under textbook timing. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { getGraphSize } from '../../lib/graphs/graphSearch';
import { RandomStream } from '../../lib/seededRandomStream';
import { listSeeds } from '../../lib/testing/testDepth';
import { computeExerciseAnswer } from '../../session/exercises/exerciseAnswer';
import { runScenarioDocument } from '../../session/testing/runScenarioDocument';

const PAGE = readFileSync(
  new URL('../../../docs/reference/algorithms.md', import.meta.url),
  'utf8',
);

const N = 12;
const IDS = Array.from({ length: N }, (_, at) => at + 1);
const [FLOOR_LOG, CEIL_LOG] = [3, 4];

function shuffle(seed: number): readonly number[] {
  const random = new RandomStream(String(seed));
  return IDS.map((id) => [random.draw(), id] as const)
    .sort(([a], [b]) => a - b)
    .map(([, id]) => id);
}

async function solve(keys: object) {
  const run = await runScenarioDocument({ nodes: IDS, timing: 'textbook', ...keys });
  const { edges: m, diameter: D } = getGraphSize(N, run.world.topology);
  return { ...computeExerciseAnswer(run)!, m, D };
}

const start = (node: number) => ({ commands: [{ atMs: 0, do: 'timeout', node }] });
const ring = (variant: string) => ({ algorithm: 'ring', params: { variant, initiators: 'all' } });
const allStart = (algorithm: string) => ({ algorithm, params: { initiators: 'all' } });

type Limits = (m: number, D: number) => readonly [messages: number, delays: number];

/** The page's words, a scenario, and the most messages and delays that those words allow. O(n) gets a constant. */
const ROWS: readonly (readonly [string, object, Limits])[] = [
  [
    'to n² − n − 1',
    { algorithm: 'bully', initial: { leader: N, down: [N] }, ...start(1) },
    () => [N * N - N - 1, 4],
  ],
  ['If it is up: at most n² − 1', { algorithm: 'bully', ...start(1) }, () => [N * N - 1, 4]],
  [
    'O(n log n) on average | At most 3n − 1',
    ring('chang-roberts'),
    () => [(N * (N + 1)) / 2 + N, 3 * N - 1],
  ],
  ['at most 2n² | 2n', ring('highest-id'), () => [2 * N * N, 2 * N]],
  ['2n² (all) | 2n', ring('list'), () => [2 * N * N, 2 * N]],
  [
    '8n(1 + ⌈log₂ n⌉), plus n | O(n)',
    ring('hirschberg-sinclair'),
    () => [8 * N * (1 + CEIL_LOG) + N, 6 * N],
  ],
  ['2n⌊log₂ n⌋ + n, plus n | O(n) |', ring('peterson'), () => [2 * N * FLOOR_LOG + 2 * N, 5 * N]],
  [
    '2n(⌊log₂ n⌋ + 1), plus n',
    allStart('franklin'),
    () => [2 * N * (FLOOR_LOG + 1) + N, N * (FLOOR_LOG + 2)],
  ],
  ['2mD; OptFloodMax at most that | D', { algorithm: 'floodmax' }, (m, D) => [2 * m * D, D]],
  [
    '2mn (all), plus n − 1 | O(D) with equal delays',
    allStart('echo'),
    (m, D) => [2 * m * N + N - 1, 3 * D + 1],
  ],
  ['4n − 4 | At most 3D + 1', { algorithm: 'tree' }, (_, D) => [4 * N - 4, 3 * D + 1]],
  ['4m − n + 1 (one source)', { algorithm: 'wireless' }, (m, D) => [4 * m - N + 1, 3 * D + 2]],
  [
    '2(n − 1) per candidate and term | 2 at best',
    { algorithm: 'raft', ...start(1) },
    () => [2 * (N - 1), 2],
  ],
  ['5(n − 1) at best | 5 at best', { algorithm: 'paxos', ...start(1) }, () => [5 * (N - 1), 5]],
  [
    '2(n − 1) at best | 2 at best',
    { algorithm: 'paxos', params: { variant: 'multi' }, ...start(1) },
    () => [2 * (N - 1), 2],
  ],
];

it.each(ROWS)('no run exceeds "%s"', async (words, keys, getLimits) => {
  expect(PAGE).toContain(words);
  for (const [seed, nodes] of [IDS, IDS.toReversed(), ...listSeeds(2, 50).map(shuffle)].entries()) {
    const { winner, total, delays, m, D } = await solve({ ...keys, nodes, seed: String(seed) });
    const [maxMessages, maxDelays] = getLimits(m, D);
    expect(winner, String(nodes)).not.toBeNull();
    expect(total, String(nodes)).toBeLessThanOrEqual(maxMessages);
    expect(delays, String(nodes)).toBeLessThanOrEqual(maxDelays);
  }
});

it('takes n² − 1 Bully messages if no node is down', async () => {
  expect((await solve({ algorithm: 'bully', ...start(1) })).total).toBe(N * N - 1);
});

it('takes about n delays for Echo in a full mesh, if the links of one path are fast', async () => {
  const links = Object.fromEntries(
    IDS.slice(1).map((id) => [`${id - 1}>${id}`, { delayMs: 0.01 }]),
  );
  const mesh = { algorithm: 'echo', topology: { kind: 'mesh' }, params: { initiators: [1] } };
  expect((await solve(mesh)).delays).toBeLessThanOrEqual(4);
  expect((await solve({ ...mesh, network: { links } })).delays).toBeGreaterThanOrEqual(N);
});

it('reaches the worst case in Franklin’s paper only with the announcement', async () => {
  const { total } = await solve({ algorithm: 'franklin', nodes: [1, 3, 2, 4] });
  expect(total).toBe(2 * 4 * 2 + 3 * 4);
});

it('says who counts as the winner in Peterson’s algorithm', async () => {
  const { winner, conventions } = await solve({ ...ring('peterson'), nodes: [4, 9, 2, 6] });
  expect(winner).toBe('9');
  expect(conventions.map(({ valueLabel }) => valueLabel).join()).toContain(
    'the node with the winning ID',
  );
});
