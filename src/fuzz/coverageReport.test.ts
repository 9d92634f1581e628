/**
 * Every coverage goal must be reached, and every fault experiment must show its effect only with
 * the fault. Each failing
 * verdict is also provoked, to show that the checks can fail.
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { loadAlgorithm } from '../algorithms/registry';
import type { Algorithm } from '../engine/protocol';
import { loadProperties } from '../properties/registry';
import type { Property } from '../properties/types';
import type { FaultExperiment, CoverageReportRow } from './coverage/types';
import { measureFuzzCoverageGoals } from './measureCoverage';
import { MIN_COVERAGE_SEEDS, buildCoverageReport } from './coverageReport';
import { getFaultExperiments, runFaultExperiment } from './runFaultExperiment';
import { isDeepTestRun } from '../lib/testing/testDepth';

const SEEDS = isDeepTestRun ? 500 : MIN_COVERAGE_SEEDS;
const known = new Map<string, { algorithm: Algorithm; properties: readonly Property[] }>();

function getLoaded(id: string): { algorithm: Algorithm; properties: readonly Property[] } {
  const found = known.get(id);
  if (found === undefined) throw new Error(`There is no algorithm ${id}`);
  return found;
}

function formatRow({ id, with: seen, without, seeds, verdict, why }: CoverageReportRow): string {
  const sides = without === null ? `${seen}` : `${seen} with, ${without} without`;
  return `${verdict} ${id}: ${sides}, of ${seeds}${why && ` (${why})`}`;
}

beforeAll(async () => {
  for (const id of ['raft', 'bully', 'ring', 'zookeeper-fle']) {
    const algorithm = await loadAlgorithm(id);
    if (algorithm !== null) known.set(id, { algorithm, properties: await loadProperties(id) });
  }
});

describe('coverage report', () => {
  it.each(['raft', 'bully', 'ring', 'zookeeper-fle'])(
    'passes every coverage goal and fault experiment of %s',
    { tags: ['full'] },
    (id) => {
      const { algorithm, properties } = getLoaded(id);
      const streamed: CoverageReportRow[] = [];
      const report = buildCoverageReport(
        algorithm,
        properties,
        SEEDS,
        (row) => void streamed.push(row),
      );
      expect(report.rows.filter(({ verdict }) => verdict !== 'ok').map(formatRow)).toEqual([]);
      expect(report.ok).toBe(true);
      expect(streamed).toEqual(report.rows);
      expect(report.rows.filter(({ kind }) => kind === 'TEACH').length).toBeGreaterThanOrEqual(5);
      for (const row of report.rows) expect(row.without ?? 0, row.id).toBe(0);
      // Split brain must occur for at least 30% of the seeds that isolate the old leader (R12).
      const split = report.rows.find((row) => id === 'raft' && row.id === 'two-leaders');
      if (split !== undefined) expect(split.with).toBeGreaterThanOrEqual(0.3 * SEEDS);
    },
  );

  const getFirstExperiment = (id: string): FaultExperiment => {
    const experiment = getFaultExperiments(id)[0];
    if (experiment === undefined) throw new Error(`${id} has no fault experiments`);
    return experiment;
  };
  const runExperiment = (experiment: FaultExperiment): CoverageReportRow => {
    const { algorithm, properties } = getLoaded(experiment.algorithm);
    return runFaultExperiment(experiment, 10, algorithm, properties);
  };

  it('reports weak if the fault has no effect', () => {
    const experiment = getFirstExperiment('bully');
    const row = runExperiment({
      ...experiment,
      scenario: (seed) => experiment.scenario(seed, false),
    });
    expect(row).toMatchObject({ verdict: 'weak', with: 0, without: 0 });
    expect(row.why).toBe('The fault had the expected effect in only 0 of 10 runs.');
  });

  it('reports leaks if the effect occurs without the fault', () => {
    const experiment = getFirstExperiment('bully');
    const row = runExperiment({
      ...experiment,
      scenario: (seed) => experiment.scenario(seed, true),
    });
    expect(row).toMatchObject({ verdict: 'leaks', with: 10, without: 10 });
    expect(row.why).toMatch(/^The effect also occurred without the fault \(seeds: 1, 2/);
  });

  it('reports leaks if an unexpected property is violated', () => {
    const experiment = getFaultExperiments('raft').find(({ id }) => id === 'raft/disk-lost');
    const row = runExperiment({ ...(experiment ?? getFirstExperiment('raft')), mustHold: ['R4'] });
    expect(row.verdict).toBe('leaks');
    expect(row.why).toMatch(/^Unexpected violations: R4 with seed 1/);
  });

  it('reports vacuous if a rule is never applied', () => {
    const { algorithm } = getLoaded('bully');
    const unusedRule = { id: 'XX9', source: '', group: 'Never', lines: [] };
    const rows = measureFuzzCoverageGoals(
      { ...algorithm, rules: [...algorithm.rules, unusedRule] },
      5,
    );
    const row = rows.find(({ id }) => id === 'rule:XX9');
    expect(row).toMatchObject({
      verdict: 'vacuous',
      with: 0,
      why: 'Reached in 0 of 5 runs, but the goal is at least 1.',
    });
  });

  it('gives the same row for the same seeds', () => {
    expect(runExperiment(getFirstExperiment('bully'))).toEqual(
      runExperiment(getFirstExperiment('bully')),
    );
  });
});
