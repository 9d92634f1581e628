/**
 * Reproduces published results, and checks the numbers that library scenarios quote. Seeds are
 * fixed, so the tests are deterministic. Tolerances are three standard deviations for this number
 * of runs.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import type { Algorithm } from '../../engine/protocol';
import { algorithm as bully } from '../../algorithms/bully/index';
import { algorithm as raft } from '../../algorithms/raft/index';
import { algorithm as ring } from '../../algorithms/ring/index';
import { getAlgorithmLibraryEntries } from '../../scenario/library/scenarioLibrary';
import type { Scenario } from '../../scenario/types';
import type { ElectionResultRow } from '../../experiments/batchRunner';
import { runScenarioBatch } from '../../experiments/batchRunner';
import type { MetricDistribution } from '../../experiments/statistics';
import { buildBatchStatisticsReport } from '../../experiments/statistics';

function fromLibrary(algorithm: Algorithm, id: string): Scenario {
  const opened = getAlgorithmLibraryEntries(algorithm)
    .find((entry) => entry.id === `${algorithm.id}/${id}`)
    ?.load();
  if (opened?.ok !== true) throw new Error(`The library has no ${algorithm.id}/${id}`);
  return opened.value.scenario;
}

function runFirstElections(
  scenario: Scenario,
  algorithm: Algorithm,
  runs: number,
): readonly ElectionResultRow[] {
  const { rows } = runScenarioBatch({ scenario, firstSeed: 1, runs, election: 'first' }, algorithm);
  expect(rows.filter((row) => row.endMs === null)).toEqual([]);
  return rows;
}

/** The allowed deviation of an observed fraction from the probability `p`. */
const shareTolerance = (p: number, runs: number): number => 3 * Math.sqrt((p * (1 - p)) / runs);

/** Returns the fraction of rows that satisfy the predicate. */
const share = (
  rows: readonly ElectionResultRow[],
  isTrue: (row: ElectionResultRow) => boolean,
): number => rows.filter(isTrue).length / rows.length;

const RUNS = 1000;

const measureDowntime = (rows: readonly ElectionResultRow[]): MetricDistribution =>
  buildBatchStatisticsReport(rows, RUNS).measures.afterFault!.outageMs;

describe('downtime in the Raft paper, section 9.3 and Figure 16', () => {
  const scenario = fromLibrary(raft, 'published-downtime');

  it('150-155 ms: the median downtime is 287 ms', () => {
    const rows = runFirstElections(scenario, raft, RUNS);
    const longer = share(rows, ({ afterFault }) => afterFault!.outageMs > 287);
    expect(Math.abs(longer - 0.5)).toBeLessThan(shareTolerance(0.5, RUNS));
    // The scenario's description quotes this value.
    expect(Math.round(measureDowntime(rows).p50 ?? 0)).toBe(287);
    // The shortest possible downtime is about half of the minimum election timeout, plus one round
    // of voting.
    expect(measureDowntime(rows).min).toBeGreaterThan(75);
  });

  it('150-200 ms: none of 1,000 crashes exceeds the paper’s 513 ms', () => {
    const wider = { ...scenario, params: { ...scenario.params, electionTimeoutMs: [150, 200] } };
    const downtimeMs = measureDowntime(runFirstElections(wider, raft, RUNS));
    expect(downtimeMs.max).toBeLessThan(513);
    expect(downtimeMs.p50).toBeLessThan(200);
  });

  it('150 ms without randomization: split votes last over ten seconds, as in the paper', () => {
    const fixed = {
      ...scenario,
      params: { ...scenario.params, electionTimeoutMs: 150 },
      untilMs: 10_000,
    };
    const job = { scenario: fixed, firstSeed: 1, runs: 20, election: 'first' } as const;
    const { rows } = runScenarioBatch(job, raft);
    expect(share(rows, ({ endMs }) => endMs === null)).toBe(1);
  });
});

describe('the first of several timers: the Raft thesis, section 9.1', () => {
  // A correction to the expected downtime. The last heartbeat arrives 0.9 ms before the crash, and
  // voting takes 0.2 ms.
  const OFFSET_MS = -0.9 + 0.2;
  const rows = runFirstElections(fromLibrary(raft, 'first-timeout'), raft, RUNS);
  const waited = rows.map(({ electedMs }) => (electedMs ?? 0) - OFFSET_MS - 150);

  it('fires after 1/(s+1) of the range on average, which is a fifth for four timers', () => {
    const mean = waited.reduce((sum, ms) => sum + ms, 0) / RUNS;
    // The minimum of four uniform values on [0, 1] has variance 4/150.
    const tolerance = 3 * 150 * Math.sqrt(4 / 150 / RUNS);
    expect(Math.abs(mean - 150 / 5)).toBeLessThan(tolerance);
    expect((measureDowntime(rows).mean ?? 0).toFixed(1)).toBe('180.7');
  });

  it('fires in the first quarter of the range with probability 1 - (3/4)^4', () => {
    const p = 1 - 0.75 * 0.75 * 0.75 * 0.75;
    const early = waited.filter((ms) => ms <= 150 / 4).length / RUNS;
    expect(Math.abs(early - p)).toBeLessThan(shareTolerance(p, RUNS));
  });
});

describe("Bully's worst-case message count", () => {
  it('is n² - n - 1 for any delays: 10 ELECTION, 6 OK and 3 COORDINATOR for five nodes', () => {
    for (const { messages, winner } of runFirstElections(
      fromLibrary(bully, 'lowest-notices'),
      bully,
      200,
    )) {
      expect(messages).toEqual({ ELECTION: 10, OK: 6, COORDINATOR: 3 });
      expect(winner).toBe('n4');
    }
  });
});

describe('O-R3: the mean message count of Chang-Roberts over all ID orders', () => {
  const ring900 = (nodes: number): Scenario => ({
    v: 2,
    algorithm: 'ring',
    nodes,
    params: { variant: 'chang-roberts', placement: 'random' },
    network: { delayMs: 10 },
    untilMs: 900,
  });

  it.each([3, 5, 8])('n = %i: n times the n-th harmonic number', (n) => {
    const counts = runFirstElections(ring900(n), ring, RUNS).map(
      ({ messages }) => messages['ELECTION'] ?? 0,
    );
    const mean = counts.reduce((sum, count) => sum + count, 0) / RUNS;
    const squares = counts.reduce((sum, count) => sum + (count - mean) * (count - mean), 0);
    const harmonic = Array.from({ length: n }, (_, k) => 1 / (k + 1)).reduce((a, b) => a + b, 0);
    // Three standard errors of the mean, which is 0.16 messages for five nodes.
    const tolerance = 3 * Math.sqrt(squares / (RUNS - 1) / RUNS);
    expect(Math.abs(mean - n * harmonic)).toBeLessThan(tolerance);
    expect(tolerance).toBeLessThan(0.06 * n);
  });
});
