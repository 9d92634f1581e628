/** Checks that the Itai-Rodeh election is anonymous, and compares its cost with the analysis. */
import { describe, expect, it } from 'vitest';
import { FuzzTrialRandom } from '../../../fuzz/trialRandom';
import { RandomStream } from '../../../lib/seededRandomStream';
import { runScenarioDocument } from '../../../session/testing/runScenarioDocument';
import type { Session } from '../../../session/types';
import { exercises } from '../exercise';

const GRAPH = { nodes: 0, edges: 0, diameter: 0 };
const NAMES = ['A', 'B', 'C', 'D', 'E', 'F'];

const run = (scenario: object): Promise<Session> =>
  runScenarioDocument({ algorithm: 'itai-rodeh', network: { delayMs: 10 }, ...scenario });

const createNodes = (table: readonly (readonly number[])[]) =>
  table.map((draws, at) => ({ id: NAMES[at], params: { draws } }));

/** Lists the messages that a node sends and their times, without the viewer's label. */
function listSends(session: Session, node: string): readonly string[] {
  return Array.from({ length: session.trace.sends }, (_, index) => session.trace.sent(index))
    .filter(({ from }) => from === node)
    .map(({ index, sentUs }) => JSON.stringify({ ...session.message(index), label: '', sentUs }));
}

describe('anonymity', () => {
  it('behaves the same whatever the names, priorities and first node are', async () => {
    const random = new FuzzTrialRandom('anonymity');
    for (let trial = 0; trial < 15; trial++) {
      // The third numbers differ, so that no node needs a random one.
      const table = NAMES.map((_, at) => [random.integer(1, 2), random.integer(1, 2), at + 1]);
      const original = await run({ nodes: createNodes(table) });
      const [names, priorities] = [random.shuffled(NAMES), random.shuffled([1, 2, 3, 4, 5, 6])];
      const nodes = table.map((draws, at) => ({
        id: names[at]!,
        priority: priorities[at],
        params: { draws },
      }));
      const first = random.integer(1, 5);
      const relabeled = await run({ nodes: [...nodes.slice(first), ...nodes.slice(0, first)] });
      expect(names.map((name) => listSends(relabeled, name))).toEqual(
        NAMES.map((name) => listSends(original, name)),
      );
      expect(relabeled.leadershipPeriods[0]?.leader).toBe(
        names[NAMES.indexOf(original.leadershipPeriods[0]!.leader)],
      );
    }
  });

  it('keeps all nodes identical without randomness (Angluin)', async () => {
    const session = await run({ nodes: NAMES, params: { maxNumber: 1 }, untilMs: 600 });
    for (let ms = 0; ms <= 600; ms += 10) {
      session.seekEvent(session.trace.countAt(ms * 1000));
      const states = NAMES.map((name) => session.world.node(name).state);
      const phase = 1 + Math.floor(ms / 60);
      for (const state of states)
        expect(state).toEqual({ role: 'candidate', leader: null, number: 1, phase, stable: {} });
    }
  });
});

it('takes 2n − 1 messages for ascending numbers, and n² more for each all-way tie', async () => {
  const [best, tie] = exercises['default']!.getFormulas!({}).map((one) => one.evaluate(6, GRAPH));
  for (const ties of [[], [3], [3, 1]]) {
    const session = await run({ nodes: createNodes(NAMES.map((_, at) => [...ties, at + 1])) });
    expect(session.trace.sends - 6).toBe(best! + ties.length * tie!);
  }
});

it.each([5, 16])('elects one of %i nodes in O(n log n) messages on average', async (n) => {
  const RUNS = 60;
  const winners = new Set<string>();
  let total = 0;
  for (let seed = 0; seed < RUNS; seed++) {
    const session = await run({ nodes: n, seed: String(seed), network: { delayMs: [1, 20] } });
    expect(session.findings().filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
    expect(session.leadershipPeriods).toHaveLength(1);
    winners.add(session.leadershipPeriods[0]!.leader);
    total += session.trace.sends - n;
  }
  // A phase costs about n·H(n) messages, as in Chang-Roberts, and ties add less than one phase.
  const perPhase = Array.from({ length: n }, (_, at) => n / (at + 1)).reduce((a, b) => a + b);
  expect(total / RUNS).toBeGreaterThan(perPhase);
  expect(total / RUNS).toBeLessThan(2 * perPhase);
  expect(winners.size).toBeGreaterThan(0.8 * n);
});

it('gives practice questions that the given draws alone decide', async () => {
  const findBest = (nodes: readonly number[], getNumber: (node: number) => number) =>
    nodes.filter((node) => getNumber(node) === Math.max(...nodes.map(getNumber)));
  let ties = 0;
  for (let key = 0; key < 20; key++) {
    const table = exercises['default']!.createDraws!(6, new RandomStream(String(key))).map(
      ({ draws }) => draws as readonly number[],
    );
    const tied = findBest([...table.keys()], (node) => table[node]![0]!);
    const winners = findBest(tied, (node) => table[node]![1]!).map((node) => NAMES[node]);
    const session = await run({ nodes: createNodes(table), seed: String(key) });
    expect(session.leadershipPeriods.map(({ leader }) => leader)).toEqual(winners);
    if (tied.length > 1) ties += 1;
  }
  expect(ties).toBeGreaterThan(5);
});
