/**
 * Merged shards must equal the unsharded report, and shards that do not fit must be named in the
 * error.
 */
import { expect, it } from 'vitest';
import { algorithm as bully } from '../algorithms/bully/index';
import { loadProperties } from '../properties/registry';
import type { Scenario } from '../scenario/types';
import type { BatchRunJob } from './batchRunner';
import { runScenarioBatch } from './batchRunner';
import { runBatchExperiment } from './runBatchExperiment';
import type { JobRunner } from './runBatchExperiment';
import type { ReportShard } from './mergeShards';
import { mergeReportShards } from './mergeShards';

const SCENARIO: Scenario = {
  v: 2,
  algorithm: 'bully',
  nodes: 3,
  network: { loss: 0.05 },
  commands: [{ atMs: [1, 2000], do: 'partition', groups: [['n1'], ['rest']] }],
  untilMs: 3000,
};
const properties = await loadProperties('bully');

const runInline: JobRunner = <T>(_: string, jobs: readonly object[]) =>
  Promise.resolve(jobs.map((job) => runScenarioBatch(job as BatchRunJob, bully, properties) as T));

async function shard(name: string, firstSeed: number, runs: number): Promise<ReportShard> {
  const request = { scenario: SCENARIO, election: 'all', properties, firstSeed, runs } as const;
  const { report } = await runBatchExperiment(request, runInline);
  // Round-trip through JSON, as when the report is read from a file.
  const file = { ...report, election: 'all', scenario: SCENARIO };
  return { name, file: JSON.parse(JSON.stringify(file)) as ReportShard['file'] };
}

const unsharded = await shard('whole', 5, 12);
const [a, b, c] = [await shard('a', 5, 4), await shard('b', 9, 5), await shard('c', 14, 3)];

it('merges shards in any order, including their property reports', () => {
  expect(unsharded.file.claims?.some(({ broken }) => broken > 0)).toBe(true);
  expect(mergeReportShards([c, a, b])).toEqual(unsharded.file);
  expect(mergeReportShards([unsharded])).toEqual(unsharded.file);
});

it('explains why gaps, overlaps and mismatched shards are rejected', () => {
  expect(mergeReportShards([a, c])).toBe(
    'A shard is missing between a and c. No report contains seeds 9 to 13.',
  );
  expect(mergeReportShards([a, b, unsharded])).toBe('a and whole overlap. Both contain seed 5.');
  const other = { name: 'o', file: { ...b.file, scenario: { ...SCENARIO, nodes: 4 } } };
  expect(mergeReportShards([a, other])).toBe('a and o come from different scenarios.');
  const last = { name: 'l', file: { ...b.file, election: 'last' as const } };
  expect(mergeReportShards([a, last])).toBe(
    'a and l measure different elections. Use the same --election for all shards.',
  );
  const { claims: _, ...unchecked } = b.file;
  expect(mergeReportShards([a, { name: 'u', file: unchecked }])).toMatch(
    /^a and u did not check the same/,
  );
});

it('merges shards that have no outcomes, and counts those rows as unknown', () => {
  const perRun = a.file.perRun.map(({ outcome: _, neverRecovered: _cut, ...row }) => row);
  const old = { name: 'old', file: { ...a.file, perRun } as unknown as ReportShard['file'] };
  expect(mergeReportShards([old, b])).toMatchObject({
    runs: 9,
    outcomes: { unknown: perRun.length },
  });
});
