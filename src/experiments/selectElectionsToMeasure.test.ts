/**
 * Tests which election of a run is selected for statistics, especially the first election after a
 * fault.
 */
import { describe, expect, it } from 'vitest';
import { COMMANDS } from '../engine/commands/commandTable';
import { algorithm as consul } from '../algorithms/consul/index';
import { algorithm as raft } from '../algorithms/raft/index';
import { KEY_EVENT_KINDS } from '../narration/key-events/keyEvent';
import { getAlgorithmLibraryEntries } from '../scenario/library/scenarioLibrary';
import type { Command } from '../engine/protocol';
import type { Scenario } from '../scenario/types';
import { runScenarioBatch } from './batchRunner';
import type { ElectionResultRow } from './batchRunner';
import { buildBatchStatisticsReport } from './statistics';
import { getDefaultElectionToMeasure } from './selectElectionsToMeasure';
import type { ElectionToMeasure } from './selectElectionsToMeasure';

const withCommands = (...commands: readonly Command[]): Scenario => ({
  v: 2,
  algorithm: 'raft',
  nodes: 5,
  commands,
  untilMs: 4000,
});

function rows(
  scenario: Scenario,
  election: ElectionToMeasure,
  runs = 20,
): readonly ElectionResultRow[] {
  return runScenarioBatch({ scenario, firstSeed: 1, runs, election }, raft).rows;
}

const starts = (scenario: Scenario, election: ElectionToMeasure): readonly (number | null)[] => [
  ...new Set(rows(scenario, election).map(({ startMs }) => startMs)),
];

describe('the election after the first fault', () => {
  it('is the one caused by the crash, not the initial or a later one', () => {
    const twice = withCommands(
      { atMs: 1000, do: 'crash', node: 'leader' },
      { atMs: 2500, do: 'crash', node: 'leader' },
    );
    expect(starts(twice, 'fault')).toEqual([1000]);
    expect(starts(twice, 'last')).toEqual([2500]);
  });

  it('skips the initial election if a fault is present from the start', () => {
    const blocked = withCommands(
      { atMs: 0, do: 'block', types: ['AppendEntriesReply'], to: 'n1' },
      { atMs: 1000, do: 'crash', node: 'leader' },
    );
    expect(starts(blocked, 'fault')).toEqual([1000]);
  });

  it('is the election open during the fault if no other follows', () => {
    expect(starts(withCommands({ atMs: 20, do: 'crash', node: 'n1' }), 'fault')).toEqual([0]);
  });

  it('is the failover, even if a standby first loses and finds the old leader', () => {
    const scenario: Scenario = {
      v: 2,
      algorithm: 'consul',
      nodes: 2,
      params: { replicas: 3, ttlMs: 10_000 },
      commands: [{ atMs: 40_000, do: 'crash', node: 'store-leader', how: 'power' }],
      untilMs: 150_000,
    };
    const measure = (election: ElectionToMeasure) =>
      runScenarioBatch({ scenario, firstSeed: 1, runs: 1, election }, consul).rows[0];
    expect(measure(2)).toMatchObject({ rounds: 0, electedMs: 0 });
    expect(measure('fault')?.electedMs).toBeGreaterThan(15_000);
  });

  it('is absent if the fault had no effect or the leader survived', () => {
    const noEffect = withCommands({ atMs: 1, do: 'crash', node: 'leader' });
    expect(starts(noEffect, 'fault')).toEqual([null]);
    const followerCrash = withCommands({ atMs: 2000, do: 'crash', node: 'follower' });
    expect(starts(followerCrash, 'fault')).toEqual([null]);
  });

  it('covers the whole downtime when split votes take several terms', () => {
    const opened = getAlgorithmLibraryEntries(raft)
      .find(({ id }) => id === 'raft/published-downtime')
      ?.load();
    if (opened?.ok !== true) throw new Error('The library has no such scenario');
    const { scenario } = opened.value;
    const wider = { ...scenario, params: { ...scenario.params, electionTimeoutMs: [150, 200] } };
    expect(getDefaultElectionToMeasure(wider)).toBe('fault');
    const crashes = rows(wider, getDefaultElectionToMeasure(wider), 200);
    expect(crashes).toEqual(rows(wider, 'first', 200));
    expect(buildBatchStatisticsReport(crashes, 200).measures.electedMs.min).toBeGreaterThan(75);
  });
});

describe('the default election selection', () => {
  it('is `fault` if the scenario has a fault, and otherwise `last`', () => {
    expect(getDefaultElectionToMeasure(withCommands({ atMs: 1, do: 'pause', node: 'n1' }))).toBe(
      'fault',
    );
    expect(getDefaultElectionToMeasure(withCommands({ atMs: 1, do: 'timeout', node: 'n1' }))).toBe(
      'last',
    );
    expect(getDefaultElectionToMeasure({ v: 2, algorithm: 'raft', nodes: 5 })).toBe('last');
  });

  it('counts the same commands as faults as the UI does', () => {
    const marked = Object.entries(KEY_EVENT_KINDS)
      .filter(([, { symbol }]) => ['crash', 'partition', 'fault'].includes(symbol))
      .map(([kind]) => kind);
    const faults = Object.entries(COMMANDS).filter(([, { category }]) => category === 'fault');
    expect(faults.map(([name]) => name).sort()).toEqual(marked.sort());
  });
});
