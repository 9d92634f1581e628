/**
 * The ranking in docs/experiments.md must not depend on the time of the crash, so it is checked
 * with fewer seeds at several times. UPDATE_COMPARED=1 regenerates the table and the chart from
 * 1,000 seeds.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { beforeAll, expect, it } from 'vitest';
import type { Algorithm } from '../../../engine/protocol';
import { loadAlgorithm } from '../../../algorithms/registry';
import type { CompareJob, Comparison } from '../../../lab/compare';
import { compareBatch, runComparison, underOneScript } from '../../../lab/compare';
import { CLUSTERS, FAULTS, scenariosOf } from './faults';
import type { ComparedFault } from './faults';
import { pictureOf, tableOf } from './page';
import { part } from '../../../lib/testing/amount';

const PAGE = new URL('../../../../docs/experiments.md', import.meta.url);
const PICTURE = new URL('../../../../docs/compared.svg', import.meta.url);
const RUNS = 1000;
const FEWER_RUNS = 100;
const TABLE_HEAD = '| Fault |';

const algorithms = await Promise.all(
  CLUSTERS.map(async ({ id }): Promise<Algorithm> => {
    const algorithm = await loadAlgorithm(id);
    if (algorithm === null) throw new Error(`There is no algorithm ${id}`);
    return algorithm;
  }),
);

/** Equivalent to running `sim compare --vary` on these scenarios. */
function compared(fault: ComparedFault, atMs: number, runs: number): Promise<Comparison> {
  const scenarios = underOneScript(scenariosOf(fault, atMs), algorithms, true);
  return runComparison({ scenarios, firstSeed: 1, runs }, <T>(_: string, jobs: readonly object[]) =>
    Promise.resolve(jobs.map((job) => compareBatch(job as CompareJob, algorithms) as T)),
  );
}

beforeAll(async () => {
  if (process.env['UPDATE_COMPARED'] !== '1') return;
  const all: Comparison[] = [];
  for (const fault of FAULTS) all.push(await compared(fault, 1000, RUNS));
  const page = readFileSync(PAGE, 'utf8');
  writeFileSync(
    PAGE,
    page.replace(/^\| Fault \|.*\n(\|.*\n)*/m, () => tableOf(all)),
  );
  writeFileSync(PICTURE, pictureOf(all));
}, 600_000);

/** Returns the cluster IDs for a table row, lowest value first. */
function orderOn(page: string, fault: string, figure: string): readonly string[] {
  const lines = page.slice(page.indexOf(TABLE_HEAD)).split('\n');
  const from = lines.findIndex((line) => line.startsWith(`| ${fault} `));
  const cells =
    lines
      .slice(from)
      .find((line) => line.includes(`| ${figure} |`))
      ?.split('|') ?? [];
  const values = cells.slice(3, 3 + CLUSTERS.length).map((cell) => parseInt(cell, 10));
  expect(values).toHaveLength(CLUSTERS.length);
  expect(values.every(Number.isFinite)).toBe(true);
  const order = [...CLUSTERS.keys()].sort((a, b) => (values[a] ?? 0) - (values[b] ?? 0));
  return order.map((index) => CLUSTERS[index]?.id ?? '');
}

it.each(part([1300, 1000, 1700]))("keeps the documented ranking with a crash at %i ms", async (atMs) => {
  const [crash] = FAULTS as readonly [ComparedFault];
  const few = tableOf([await compared(crash, atMs, FEWER_RUNS)]);
  const page = readFileSync(PAGE, 'utf8');
  for (const figure of ['Election messages', 'Time without a leader']) {
    const order = orderOn(page, crash.name, figure);
    expect(orderOn(few, crash.name, figure)).toEqual(order);
  }
});
