/**
 * A batch run must match `sim run` with the same seed in hash, elections and counts. The reference
 * is a full session, which keeps the whole trace and copies states.
 */
import { describe, expect, it } from 'vitest';
import type { Algorithm } from '../engine/protocol';
import { algorithm as bully } from '../algorithms/bully/index';
import { algorithm as raft } from '../algorithms/raft/index';
import type { Scenario } from '../scenario/types';
import { runToEnd } from '../session/runToEnd';
import { buildRunSummary } from '../session/runSummary';
import type { ElectionResultRow } from './batchRunner';
import { BatchRunner, runScenarioBatch } from './batchRunner';
import type { ElectionToMeasure } from './selectElectionsToMeasure';

const CRASH: Scenario = {
  v: 2,
  algorithm: 'raft',
  nodes: 5,
  commands: [{ atMs: 1000, do: 'crash', node: 'leader' }],
  untilMs: 2000,
};

/**
 * A scenario with everything that complicates counting: message loss, duplication, slow disks,
 * pauses and an initial leader.
 */
const ROUGH: Scenario = {
  v: 2,
  algorithm: 'raft',
  nodes: 5,
  initial: { leader: 'n2', timers: 'random' },
  network: { delayMs: [5, 15], loss: 0.05, duplicate: 0.2 },
  disk: { writeMs: [1, 4] },
  commands: [
    { atMs: 400, do: 'pause', node: 'leader', forMs: 500 },
    { atMs: [1200, 1400], do: 'crash', node: 'leader' },
    { atMs: 1900, do: 'restart', node: 'crashed' },
    { atMs: 2200, do: 'partition', groups: [['leader', 'any'], ['rest']] },
    { atMs: 3200, do: 'heal' },
  ],
  untilMs: 4000,
};

const SPLIT: Scenario = {
  v: 2,
  algorithm: 'bully',
  nodes: 5,
  commands: [
    { atMs: 1000, do: 'partition', groups: [['n1', 'n2'], ['rest']] },
    { atMs: 3000, do: 'heal' },
  ],
  untilMs: 4000,
};

/** A split-brain scenario that runs out of events long before its end time. */
const QUIET: Scenario = {
  v: 2,
  algorithm: 'bully',
  nodes: 2,
  commands: [
    { atMs: 2000, do: 'partition', groups: [['n1'], ['n2']] },
    { atMs: 6000, do: 'heal' },
  ],
  untilMs: 20_000,
};

/** Builds the expected rows from a full session of the same run. */
function getSessionRows(scenario: Scenario, algorithm: Algorithm, seed: string): readonly object[] {
  const { traceHash, outageMs, twoActiveLeadersMs, elections } = buildRunSummary(
    runToEnd({ ...scenario, seed }, algorithm, () => []),
  );
  const runTotals = { seed, traceHash, outageMs, twoActiveLeadersMs };
  return elections.map(({ protocolMessages: _onlyInRun, ...election }) => ({
    ...runTotals,
    ...election,
  }));
}

function rows(
  scenario: Scenario,
  algorithm: Algorithm,
  election: ElectionToMeasure,
): readonly ElectionResultRow[] {
  return runScenarioBatch({ scenario, firstSeed: 11, runs: 8, election }, algorithm).rows;
}

const SEEDS = Array.from({ length: 8 }, (_, n) => String(11 + n));

describe('batch runner', () => {
  it.each([
    ['a crashed leader of Raft', CRASH, raft],
    ['Raft among losses, copies, slow disks, pauses and cuts', ROUGH, raft],
    ['Bully in two halves', SPLIT, bully],
    ['two leaders of Bully that nothing will part', QUIET, bully],
  ] as const)('matches a full session: %s', (_, scenario, algorithm) => {
    const expected = SEEDS.flatMap((seed) => getSessionRows(scenario, algorithm, seed));
    expect(expected.length).toBeGreaterThan(SEEDS.length);
    const actual = rows(scenario, algorithm, 'all').map(
      ({
        outcome: _outcome,
        neverRecovered: _cut,
        afterFault: _afterFault,
        ongoing: _ongoing,
        ...row
      }) => row,
    );
    expect(actual).toEqual(expected);
  });

  it('selects the first, the last or the Nth election of each run', () => {
    const first = rows(CRASH, raft, 'first');
    expect(first.map(({ startMs }) => startMs)).toEqual(SEEDS.map(() => 0));
    expect(rows(CRASH, raft, 1)).toEqual(first);
    const last = rows(CRASH, raft, 'last');
    expect(last.map(({ startMs }) => startMs)).toEqual(SEEDS.map(() => 1000));
    expect(rows(CRASH, raft, 2)).toEqual(last);
  });

  it('adds a row for a run without the requested election', () => {
    const third = rows(CRASH, raft, 3);
    expect(third.map(({ seed }) => seed)).toEqual(SEEDS);
    for (const row of third) {
      expect(row).toMatchObject({ startMs: null, endMs: null, rounds: 0, messages: {} });
      expect(row.traceHash).toMatch(/^[0-9a-f]{32}$/);
    }
  });

  it('leaves an election open if the run ends first', () => {
    const cut = rows({ ...CRASH, untilMs: 1020 }, raft, 'last');
    for (const row of cut) {
      expect(row).toMatchObject({ startMs: 1000, endMs: null, electedMs: null, winner: null });
    }
  });

  it('gives the same result regardless of earlier runs', () => {
    const batch = new BatchRunner(ROUGH, raft);
    const alone = new BatchRunner(ROUGH, raft).run('17', 'all');
    for (const seed of ['5', '99', '6']) batch.run(seed, 'all');
    expect(batch.run('17', 'all')).toEqual(alone);
    expect(batch.run('18', 'all')).not.toEqual(alone);
  });

  it('reports a run that reaches a resource limit', () => {
    // Zero timeouts and delays, which validation would reject, keep virtual time from advancing.
    const endless: Scenario = {
      v: 2,
      algorithm: 'raft',
      nodes: 2,
      params: { electionTimeoutMs: [0, 0], heartbeatMs: 0 },
      network: { delayMs: 0 },
      untilMs: 1000,
    };
    const { stopped, rows: found } = new BatchRunner(endless, raft).run('1', 'last');
    expect(stopped).toEqual([{ seed: '1', reason: 'guardInstant' }]);
    expect(found).toHaveLength(1);
  });
});
