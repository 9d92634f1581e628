/**
 * Tests percentiles against hand-computed values, and the handling of runs that never recovered.
 */
import { describe, expect, it } from 'vitest';
import type { ElectionResultRow } from './batchRunner';
import { ELECTION_METRIC_NAMES } from './rightCensoredMetrics';
import { computeDistribution, computePercentile, buildBatchStatisticsReport } from './statistics';

const hundred = Array.from({ length: 100 }, (_, n) => n + 1);

const row = (
  seed: string,
  electedMs: number | null,
  twoActiveLeadersMs = 0,
): ElectionResultRow => ({
  seed,
  traceHash: '0'.repeat(32),
  startMs: 1000,
  electedMs,
  endMs: electedMs === null ? null : 1001 + electedMs,
  rounds: 1,
  winner: electedMs === null ? null : 'n1',
  messages: { A: 3, B: 4 },
  outageMs: 10,
  twoActiveLeadersMs,
  afterFault: { outageMs: 10, twoActiveLeadersMs, electionMessages: 7, attempts: 1, ongoing: [] },
  outcome: electedMs === null ? 'noLeader' : 'elected',
  ...(electedMs === null && { neverRecovered: ELECTION_METRIC_NAMES }),
});

describe('computeDistribution', () => {
  it('uses nearest-rank percentiles', () => {
    expect([5, 25, 50, 75, 95, 99].map((percent) => computePercentile(hundred, percent))).toEqual([
      5, 25, 50, 75, 95, 99,
    ]);
    expect(computePercentile([7], 5)).toBe(7);
    expect(computePercentile([1, 2, 3], 50)).toBe(2);
    expect(computePercentile([1, 2, 3, 4], 50)).toBe(2);
  });

  it('gives bit-identical results for any input order', () => {
    const odd = [0.1, 1e9, 0.2, 3.3, 1e-7, 12345.678, 0.7];
    expect(computeDistribution(odd)).toEqual(computeDistribution([...odd].reverse()));
    expect(computeDistribution(odd)).toMatchObject({ min: 1e-7, p50: 0.7, max: 1e9 });
  });

  it('returns null rather than zero for an empty input', () => {
    const { neverRecovered, ...statistics } = computeDistribution([]);
    expect(neverRecovered).toBe(0);
    expect(Object.values(statistics)).toEqual(Array.from({ length: 9 }, () => null));
  });
});

describe('buildLabReport', () => {
  it('ranks a run that never recovered above all others', () => {
    const rows = [row('1', 100), row('2', null), row('3', 300)];
    const { runs, unfinished, measures, perRun } = buildBatchStatisticsReport(rows, 3);
    expect([runs, unfinished]).toEqual([3, 1]);
    // Dropping the second run would give a median of 100.
    expect(measures.electedMs).toMatchObject({
      min: 100,
      p50: 300,
      p95: null,
      max: null,
      mean: null,
      neverRecovered: 1,
    });
    expect(measures.messages).toMatchObject({ min: 7, max: null });
    expect(perRun).toEqual(rows);
  });

  it('counts split-brain time once per run, however many elections the run had', () => {
    const rows = [row('1', 1, 80), row('1', 2, 80), row('1', null, 80), row('2', 4, 0)];
    expect(buildBatchStatisticsReport(rows, 2).measures.twoActiveLeadersMs).toMatchObject({
      min: 0,
      max: 80,
      mean: 40,
    });
  });
});
