/**
 * Every coverage goal must be reached, and every fault experiment must show its effect only with
 * the fault. Uses 50 seeds in `npm run test:slice` and 500 in `npm run test:deep`. Each failing
 * verdict is also provoked, to show that the checks can fail.
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { loadAlgorithm } from '../algorithms/registry';
import type { Algorithm } from '../engine/protocol';
import { loadProperties } from '../properties/registry';
import type { Property } from '../properties/types';
import type { Cell, Row } from './coverage/types';
import { reach } from './reach';
import { SEEDS_MIN, reachAndTeach } from './reachAndTeach';
import { cellsOf, teach } from './teach';
import { isDeep, isWhole } from '../lib/testing/amount';

const SEEDS = isDeep ? 500 : SEEDS_MIN;
const known = new Map<string, { algorithm: Algorithm; properties: readonly Property[] }>();

function of(id: string): { algorithm: Algorithm; properties: readonly Property[] } {
  const found = known.get(id);
  if (found === undefined) throw new Error(`There is no algorithm ${id}`);
  return found;
}

function line({ id, with: seen, without, seeds, verdict, why }: Row): string {
  const sides = without === null ? `${seen}` : `${seen} with, ${without} without`;
  return `${verdict} ${id}: ${sides}, of ${seeds}${why && ` (${why})`}`;
}

beforeAll(async () => {
  for (const id of ['raft', 'bully', 'ring', 'zookeeper-fle']) {
    const algorithm = await loadAlgorithm(id);
    if (algorithm !== null) known.set(id, { algorithm, properties: await loadProperties(id) });
  }
});

describe("coverage report", () => {
  // Raft has the most fault experiments. The other algorithms are as slow, so only the deep tests
  // run them.
  it.each(isDeep ? ['raft', 'bully', 'ring', 'zookeeper-fle'] : isWhole ? ['raft'] : [])(
    "passes every coverage goal and fault experiment of %s",
    (id) => {
      const { algorithm, properties } = of(id);
      const told: Row[] = [];
      const report = reachAndTeach(algorithm, properties, SEEDS, (row) => void told.push(row));
      if (isDeep) process.stdout.write(`${report.rows.map(line).join('\n')}\n`);
      expect(report.rows.filter(({ verdict }) => verdict !== 'ok').map(line)).toEqual([]);
      expect(report.ok).toBe(true);
      expect(told).toEqual(report.rows);
      expect(report.rows.filter(({ kind }) => kind === 'TEACH').length).toBeGreaterThanOrEqual(5);
      for (const row of report.rows) expect(row.without ?? 0, row.id).toBe(0);
      // R12: split brain must occur in at least 30% of the seeds that isolate the old leader.
      const split = report.rows.find((row) => id === 'raft' && row.id === 'two-leaders');
      if (split !== undefined) expect(split.with).toBeGreaterThanOrEqual(0.3 * SEEDS);
    },
    isDeep ? 900_000 : 60_000,
  );

  const first = (id: string): Cell => {
    const cell = cellsOf(id)[0];
    if (cell === undefined) throw new Error(`${id} has no cells`);
    return cell;
  };
  const counted = (cell: Cell): Row => {
    const { algorithm, properties } = of(cell.algorithm);
    return teach(cell, 10, algorithm, properties);
  };

  it("reports weak if the fault has no effect", () => {
    const cell = first('bully');
    const row = counted({ ...cell, scenario: (seed) => cell.scenario(seed, false) });
    expect(row).toMatchObject({ verdict: 'weak', with: 0, without: 0 });
    expect(row.why).toBe('The fault had the expected effect in only 0 of 10 runs.');
  });

  it("reports leaks if the effect occurs without the fault", () => {
    const cell = first('bully');
    const row = counted({ ...cell, scenario: (seed) => cell.scenario(seed, true) });
    expect(row).toMatchObject({ verdict: 'leaks', with: 10, without: 10 });
    expect(row.why).toMatch(/^The effect also occurred without the fault \(seeds: 1, 2/);
  });

  it("reports leaks if an unexpected property is violated", () => {
    const cell = cellsOf('raft').find(({ id }) => id === 'raft/disk-lost');
    const row = counted({ ...(cell ?? first('raft')), unbroken: ['R4'] });
    expect(row.verdict).toBe('leaks');
    expect(row.why).toMatch(/^Unexpected violations: R4 with seed 1/);
  });

  it("reports vacuous if a rule is never applied", () => {
    const { algorithm } = of('bully');
    const dead = { id: 'XX9', source: '', group: 'Never', lines: [] };
    const rows = reach({ ...algorithm, rules: [...algorithm.rules, dead] }, 5);
    const row = rows.find(({ id }) => id === 'rule:XX9');
    expect(row).toMatchObject({
      verdict: 'vacuous',
      with: 0,
      why: 'Reached in 0 of 5 runs, but the goal is at least 1.',
    });
  });

  it("gives the same row for the same seeds", () => {
    expect(counted(first('bully'))).toEqual(counted(first('bully')));
  });
});
