/**
 * Checks how soon the first of several simultaneously started Raft election timers fires, over many
 * seeds. The expected values come from chapter 9 of D. Ongaro's thesis.
 *
 * @module-tag full
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { loadAlgorithm } from '../../algorithms/registry';
import { Kernel } from '../../engine/kernel';
import type { Algorithm } from '../../engine/protocol';
import { buildRunSpec } from '../../scenario/buildRunSpec';

const SEEDS = 2000;
const LO_US = 150_000;
const RANGE_US = 150_000;

let raft: Algorithm;

beforeAll(async () => {
  raft = (await loadAlgorithm('raft')) as Algorithm;
});

const known = new Map<number, readonly number[]>();

/**
 * Returns the earliest timeout among `servers` for each seed, as a fraction of the timeout range.
 */
function getFirstTimeouts(servers: number): readonly number[] {
  const found = known.get(servers) ?? sampleFirstTimeouts(servers);
  known.set(servers, found);
  return found;
}

function sampleFirstTimeouts(servers: number): readonly number[] {
  return Array.from({ length: SEEDS }, (_, index) => {
    const scenario = { v: 2, algorithm: 'raft', nodes: servers, seed: String(index) } as const;
    const kernel = new Kernel(buildRunSpec(scenario, raft));
    while (kernel.nextUs() === 0 && kernel.step());
    const { view } = kernel;
    const dues = view.candidates.flatMap((id) => view.node(id).timers.map(({ dueUs }) => dueUs));
    expect(dues).toHaveLength(servers);
    return (Math.min(...dues) - LO_US) / RANGE_US;
  });
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

describe('the first of s timers', () => {
  it.each([2, 4, 8])(
    'O-E1: with s = %i, fires in the first quarter of the range with probability 1 - (3/4)^s',
    (s) => {
      let late = 1;
      for (let i = 0; i < s; i++) late *= 0.75;
      const share = mean(getFirstTimeouts(s).map((first) => (first <= 0.25 ? 1 : 0)));
      expect(Math.abs(share - (1 - late))).toBeLessThan(3 * Math.sqrt((late * (1 - late)) / SEEDS));
    },
  );

  it.each([2, 4, 8])('O-E2: with s = %i, fires after 1/(s + 1) of the range on average', (s) => {
    const found = getFirstTimeouts(s);
    const average = mean(found);
    const spread = Math.sqrt(mean(found.map((first) => (first - average) * (first - average))));
    expect(Math.abs(average - 1 / (s + 1))).toBeLessThan(3 * (spread / Math.sqrt(SEEDS)));
  });

  it('O-E2: with s = 4, has a median of 0.159 of the range', () => {
    const share = mean(getFirstTimeouts(4).map((first) => (first <= 0.159 ? 1 : 0)));
    expect(Math.abs(share - 0.5)).toBeLessThan(3 * Math.sqrt(0.25 / SEEDS));
  });
});
