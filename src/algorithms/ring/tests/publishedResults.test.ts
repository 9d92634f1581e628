/**
 * Checks the ring elections against published and derived message counts and election times. Delays
 * are constant so that results are exact, and are varied where the source says they do not matter.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import type { NodeId } from '../../../engine/protocol';
import { startRingTestRun, getAscendingIds } from './runScenario';

const SIZES = [1, 2, 3, 4, 5, 6, 7, 8, 12];
const getDescendingIds = (n: number): readonly number[] => [...getAscendingIds(n)].reverse();

/** All permutations of 1 to n. */
function getPermutations(n: number): readonly (readonly number[])[] {
  if (n === 0) return [[]];
  return getPermutations(n - 1).flatMap((rest) =>
    Array.from({ length: n }, (_, at) => [...rest.slice(0, at), n, ...rest.slice(at)]),
  );
}

/**
 * The number of ELECTION messages if all nodes are initiators: each ID travels until it meets a
 * better one.
 */
function countElectionMessages(ids: readonly number[]): number {
  const n = ids.length;
  let total = 0;
  for (const [at, id] of ids.entries()) {
    let distance = 1;
    while (distance < n && (ids[(at + distance) % n] ?? 0) < id) distance += 1;
    total += distance;
  }
  return total;
}

describe('O-R1: Chang-Roberts, best case', () => {
  it.each(SIZES.slice(1))('n = %i: 2n - 1', (n) => {
    const run = startRingTestRun({ ids: getAscendingIds(n) }).to(900);
    expect(run.counts()).toEqual({ ELECTION: 2 * n - 1, ELECTED: n });
    expect(new Set(run.beliefs())).toEqual(new Set([`n${n}`]));
  });
});

describe('O-R2: Chang-Roberts, worst case', () => {
  it.each(SIZES.slice(1))('n = %i: n(n + 1) / 2', (n) => {
    const run = startRingTestRun({ ids: getDescendingIds(n) }).to(900);
    expect(run.counts()).toEqual({ ELECTION: (n * (n + 1)) / 2, ELECTED: n });
    expect(new Set(run.beliefs())).toEqual(new Set(['n1']));
  });
});

describe('O-R1, O-R2, O-R8: every permutation of up to six IDs', () => {
  it.each([2, 3, 4, 5, 6])(
    'n = %i: message counts match the hop count, regardless of delays',
    (n) => {
      let fewest = Infinity;
      let most = 0;
      for (const [index, ids] of getPermutations(n).entries()) {
        const delayMs = index % 2 === 0 ? ([1, 40] as const) : 10;
        const run = startRingTestRun({ ids, delayMs, seed: String(index) }).to(900);
        const { ELECTION = 0, ELECTED } = run.counts();
        expect(ELECTION).toBe(countElectionMessages(ids));
        expect(ELECTED).toBe(n);
        fewest = Math.min(fewest, ELECTION);
        most = Math.max(most, ELECTION);
      }
      expect([fewest, most]).toEqual([2 * n - 1, (n * (n + 1)) / 2]);
    },
  );
});

describe('O-R5, O-R6: one initiator, with ID substitution', () => {
  const cases = [3, 5, 8].flatMap((n) => Array.from({ length: n }, (_, x) => [n, x] as const));
  it.each(cases)(
    'n = %i, initiator at index %i: n ELECTION messages plus the distance to the highest ID, and n ELECTED',
    (n, x) => {
      const ids = getAscendingIds(n);
      const run = startRingTestRun({ ids, params: { initiators: [`n${x + 1}`] } }).to(900);
      const toBest = (n - 1 - x + n) % n;
      expect(run.counts()).toEqual({ ELECTION: n + toBest, ELECTED: n });
      // The worst case takes 3n - 1 messages and occurs when the node with the highest ID comes
      // just before the initiator (published result O-R6).
      if (x === 0) expect(n + toBest + n).toBe(3 * n - 1);
    },
  );
});

describe('O-R7: election time with a constant delay d', () => {
  it.each(SIZES.slice(1))(
    'n = %i: the winner knows after nd, all nodes after (2n - 1)d, and the announcement returns after 2nd',
    (n) => {
      const d = 10;
      const run = startRingTestRun({ ids: getAscendingIds(n), delayMs: d }).to(2 * n * d);
      const best: NodeId = `n${n}`;
      const learnedAt = run.learnedAt(best);
      expect(learnedAt.get(best)).toBe(n * d);
      expect(Math.max(...learnedAt.values())).toBe((2 * n - 1) * d);
      const lastAnnouncement = run.steps.findLast(({ message }) => message?.type === 'ELECTED');
      expect([lastAnnouncement?.node, (lastAnnouncement?.event.us ?? 0) / 1000]).toEqual([
        best,
        2 * n * d,
      ]);
    },
  );
});

describe('O-R9: circulating list', () => {
  const cases = [
    [5, ['n1']],
    [5, ['n2', 'n4']],
    [8, ['n1', 'n3', 'n6']],
    [4, ['n1', 'n2', 'n3', 'n4']],
  ] as const;
  it.each(cases)('a = %i live nodes and r initiators %j send 2ar messages', (a, initiators) => {
    const run = startRingTestRun({
      variant: 'list',
      ids: getAscendingIds(a),
      params: { initiators },
    }).to(900);
    const each = a * initiators.length;
    expect(run.counts()).toEqual({ ELECTION: each, COORDINATOR: each });
    expect(new Set(run.beliefs())).toEqual(new Set([`n${a}`]));
  });
});

describe('O-R10: k consecutive crashed nodes', () => {
  it.each([0, 1, 2, 3])('k = %i: each lap takes k more messages and k more ACK timeouts', (k) => {
    const n = 7;
    const T = 50;
    const dead = Array.from({ length: k }, (_, i) => `n${4 + i}`);
    const run = startRingTestRun({
      variant: 'list',
      ids: getAscendingIds(n),
      leader: 'n7',
      params: { ackWaitMs: T },
      commands: [
        { atMs: 0, do: 'crash', node: dead.length === 0 ? ['n7'] : dead },
        { atMs: 100, do: 'timeout', node: 'n1' },
      ],
    }).to(4000);
    const crashedCount = Math.max(k, 1);
    const alive = n - crashedCount;
    expect(run.counts()).toEqual({
      ELECTION: alive + crashedCount,
      COORDINATOR: alive + crashedCount,
    });
    const sent = run.steps.find(({ effects }) =>
      effects.some((effect) => effect.do === 'send' && effect.message.type === 'COORDINATOR'),
    );
    expect((sent?.event.us ?? 0) / 1000).toBe(100 + alive * 10 + crashedCount * T);
  });
});

describe('O-R11: Hirschberg-Sinclair', () => {
  it.each([1, 2, 3, 4, 5, 8, 13, 16, 25])('n = %i: at most 8n(1 + ceil(log2 n)) messages', (n) => {
    let phases = 0;
    for (let reach = 1; reach < n; reach *= 2) phases += 1;
    for (const ids of [getAscendingIds(n), getDescendingIds(n), getShuffledIds(n)]) {
      const run = startRingTestRun({ variant: 'hirschberg-sinclair', ids }).to(3000);
      const { PROBE = 0, REPLY = 0, ELECTED = 0 } = run.counts();
      expect(PROBE + REPLY).toBeLessThanOrEqual(8 * n * (1 + phases));
      expect(ELECTED).toBe(n === 1 ? 0 : n);
      expect(new Set(run.beliefs())).toEqual(new Set([`n${ids.indexOf(n) + 1}`]));
    }
  });
});

describe('Peterson', () => {
  it.each([1, 2, 3, 4, 5, 8, 13, 16, 25])(
    'n = %i: the highest ID wins with O(n log n) messages',
    (n) => {
      let phases = 0;
      for (let reach = 1; reach < n; reach *= 2) phases += 1;
      for (const ids of [getAscendingIds(n), getDescendingIds(n), getShuffledIds(n)]) {
        const run = startRingTestRun({ variant: 'peterson', ids, delayMs: [1, 40] }).to(9000);
        const { ELECTION = 0, ELECTED = 0 } = run.counts();
        // Peterson (1982) bounds the count: each node sends two messages per phase, there are at
        // most log2 n phases, and one more round detects the winner.
        expect(ELECTION).toBeLessThanOrEqual(2 * n * phases + 2 * n);
        expect(ELECTED).toBe(n === 1 ? 0 : n);
        expect(new Set(run.beliefs())).toEqual(new Set([`n${ids.indexOf(n) + 1}`]));
      }
    },
  );
});

describe('the lowest ID wins if winner is "min"', () => {
  const VARIANTS = ['chang-roberts', 'passive', 'list', 'hirschberg-sinclair', 'peterson'];
  it.each(VARIANTS)('%s', (variant) => {
    const ids = getShuffledIds(7);
    const run = startRingTestRun({ variant, ids, params: { winner: 'min' } }).to(3000);
    expect(new Set(run.beliefs())).toEqual(new Set([`n${ids.indexOf(1) + 1}`]));
  });
});

/** A deterministic order of 1 to n that is neither ascending nor descending. */
function getShuffledIds(n: number): readonly number[] {
  const step = [7, 5, 3, 2].find((stride) => n % stride !== 0 && stride < n) ?? 1;
  return Array.from({ length: n }, (_, i) => ((i * step) % n) + 1);
}
