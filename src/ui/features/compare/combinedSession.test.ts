/**
 * Tests that compared runs share one playhead and the same faults, and that each stays
 * reproducible.
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { loadAlgorithm } from '../../../algorithms/registry';
import type { Algorithm } from '../../../engine/protocol';
import { loadProperties } from '../../../properties/registry';
import type { Command, Scenario } from '../../../scenario/types';
import { createSession } from '../../../session/createSession';
import type { Session } from '../../../session/types';
import type { ComparisonSetup } from './applySameFaults';
import { computeComparisonMetricColumns } from './comparisonMetrics';
import {
  getFastestRecoveryFlags,
  haveAllClustersSettled,
  computeLeaderRecoveries,
} from './leaderRecoveryStatus';
import { applySameFaultsToComparedRuns } from './applySameFaults';

const RAFT: Scenario = { v: 2, algorithm: 'raft', nodes: 5, seed: '7' };
const CRASH: Command = { atMs: 1000, do: 'crash', node: 'leader' };

const loaded = new Map<string, Algorithm>();

beforeAll(async () => {
  for (const id of ['raft', 'bully', 'zookeeper']) {
    const algorithm = await loadAlgorithm(id);
    await loadProperties(id);
    if (algorithm !== null) loaded.set(id, algorithm);
  }
});

const getAlgorithm = (id: string): Algorithm => loaded.get(id) as Algorithm;

function compare(run: Session, ...ids: readonly string[]): ComparisonSetup {
  const others = ids.map((id) => ({
    scenario: { ...RAFT, algorithm: id },
    algorithm: getAlgorithm(id),
  }));
  const result = applySameFaultsToComparedRuns(run, getAlgorithm('raft'), others);
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  return result.value;
}

const raft = (more: Partial<Scenario> = {}): Session =>
  createSession({ ...RAFT, ...more }, getAlgorithm('raft'));

/** Returns each run's first crash. */
const getFirstCrashes = ({ together }: ComparisonSetup) =>
  together.runs.map(({ facts }) => facts.find(({ fact }) => fact === 'crashed'));

const hasLeaderAt = (run: Session, us: number): boolean =>
  run.leadershipPeriods.some(({ fromUs, toUs }) => fromUs < us && (toUs === null || toUs >= us));

describe('scripted faults', () => {
  it('hit every cluster at the same time, after all have a leader', () => {
    const all = compare(raft({ commands: [CRASH] }), 'bully', 'zookeeper');
    all.together.seekUs(all.ledUs + 1_000_000);
    const [first, ...others] = getFirstCrashes(all);
    expect(first?.us).toBe(all.ledUs + 1_000_000);
    for (const other of others) expect(other?.us).toBe(first?.us);
    for (const run of all.together.runs) expect(hasLeaderAt(run, first?.us ?? 0)).toBe(true);
  });

  it('are shifted only once across repeated comparisons', () => {
    const run = raft({ commands: [CRASH] });
    compare(run, 'zookeeper');
    const { shiftMs } = run.scenario;
    compare(run, 'zookeeper');
    expect(shiftMs).toBeGreaterThan(0);
    expect(run.scenario.shiftMs).toBe(shiftMs);
  });

  it('are dropped for an algorithm that does not support them', () => {
    const block: Command = { atMs: 500, do: 'block', types: ['RequestVote'] };
    const all = compare(raft({ commands: [block, CRASH] }), 'bully');
    expect(all.leftOut).toBe(1);
    expect(all.together.runs.map(({ commands }) => commands.length)).toEqual([2, 1]);
  });
});

describe('a manual command', () => {
  it('issued before the comparison is replayed in the other clusters without changing the run', () => {
    const run = raft();
    run.seekUs(2_000_000);
    const [{ node: leader } = { node: '' }] = run.world.leaderships;
    run.act({ do: 'crash', node: leader });
    run.seekUs(4_000_000);
    const hash = run.hashAt();
    const all = compare(run, 'bully');
    expect(run.hashAt()).toBe(hash);
    expect(getFirstCrashes(all).map((fact) => fact?.us)).toEqual([2_000_000, 2_000_000]);
    expect(all.together.runs.map(({ playhead }) => playhead.us)).toEqual([4_000_000, 4_000_000]);
  });

  it('applies to all clusters, is undone in all, and is reproducible from each share link', () => {
    const all = compare(raft(), 'bully', 'zookeeper');
    const { together, ledUs } = all;
    const [first, second] = together.runs as [Session, Session];
    together.seekUs(ledUs + 200_000);
    const leaders = together.runs.map(({ world }) => world.leaderships[0]?.node);
    // The command names the second cluster's leader, and must crash the leader of every cluster.
    together.applyToAll(second, { do: 'crash', node: leaders[1] ?? '' });
    together.seekUs(ledUs + 3_000_000);
    const crashedNodes = getFirstCrashes(all).map((fact) => fact?.fact === 'crashed' && fact.node);
    expect(crashedNodes).toEqual(leaders);
    for (const run of together.runs) {
      const { scenario, at } = run.toLink();
      const again = createSession(scenario, getAlgorithm(scenario.algorithm), at?.event);
      expect(again.hashAt()).toBe(at?.hash);
    }
    together.undo();
    expect(together.runs.map(({ world }) => world.leaderships.length)).toEqual([1, 1, 1]);
    expect(together.runs.map(({ playhead }) => playhead.us)).toEqual(
      together.runs.map(() => first.playhead.us),
    );
    expect(together.canUndo, 'no further than the comparison').toBe(false);
  });
});

describe('the playhead', () => {
  it('steps to the earliest next event of any run, and back', () => {
    const { together } = compare(raft(), 'bully');
    together.seekUs(0);
    const times = [together.playhead.us];
    for (let step = 0; step < 60; step++) {
      together.stepForward();
      const [one, other] = together.runs.map(({ playhead }) => playhead.us);
      expect(one).toBe(other);
      times.push(one ?? 0);
    }
    expect(times).toEqual([...times].sort((a, b) => a - b));
    const events = (): number => together.runs.reduce((sum, run) => sum + run.playhead.event, 0);
    const before = events();
    together.stepBack();
    expect(events()).toBe(before - 1);
  });
});

describe('comparison metrics', () => {
  it('count from when all clusters had a leader, and mark the lowest', () => {
    const all = compare(raft({ commands: [CRASH] }), 'bully');
    const { together, ledUs } = all;
    together.seekUs(ledUs);
    const at = (metric: string) =>
      computeComparisonMetricColumns(together.runs, ledUs).find(
        (column) => column.metric === metric,
      );
    expect(at('leaderlessMs')).toMatchObject({ values: [0, 0], best: [false, false] });
    together.seekUs(ledUs + 4_000_000);
    const [raftMs, bullyMs] = at('leaderlessMs')?.values ?? [];
    expect(raftMs).toBeGreaterThan(0);
    expect(bullyMs).toBeGreaterThan(raftMs ?? Infinity);
    expect(at('leaderlessMs')?.best).toEqual([true, false]);
    expect(at('messages')?.best).toEqual([false, true]);
  });

  it('do not reward a low message count in a leaderless cluster', () => {
    const { together, ledUs } = compare(raft({ commands: [CRASH] }), 'bully');
    together.seekUs(ledUs + 4_000_000);
    const [, bully] = together.runs;
    together.seekUs((bully?.leadershipPeriods.at(-1)?.fromUs ?? NaN) - 1);
    const messages = computeComparisonMetricColumns(together.runs, ledUs).find(
      ({ metric }) => metric === 'messages',
    );
    const [ofRaft, ofBully] = messages?.values ?? [];
    expect(bully?.world.leaderships).toEqual([]);
    expect(ofBully).toBeLessThan(ofRaft ?? 0);
    expect(messages?.best).toEqual([false, false]);
  });
});

describe('recovery from a fault', () => {
  const statesAt = ({ together, ledUs }: ComparisonSetup, us: number) => {
    together.seekUs(us);
    const all = computeLeaderRecoveries(together.runs, ledUs);
    return {
      states: all.map(({ state }) => state),
      first: getFastestRecoveryFlags(all),
      over: haveAllClustersSettled(together.runs),
    };
  };

  it('marks the fastest cluster and ends once all have a leader', () => {
    const all = compare(raft(), 'bully', 'zookeeper');
    const { together, ledUs } = all;
    const crashUs = ledUs + 200_000;
    expect(statesAt(all, crashUs)).toMatchObject({ states: ['steady', 'steady', 'steady'] });
    together.act({ do: 'crash', node: 'leader' });
    const none = [false, false, false];
    const without = ['without', 'without', 'without'];
    expect(statesAt(all, crashUs + 50_000)).toEqual({ states: without, first: none, over: false });
    const raftLeads = ['again', 'without', 'without'];
    const first = [true, false, false];
    expect(statesAt(all, crashUs + 500_000)).toEqual({ states: raftLeads, first, over: false });
    const allLead = ['again', 'again', 'again'];
    expect(statesAt(all, crashUs + 2_000_000)).toEqual({ states: allLead, first, over: true });
    const [ofRaft, ofBully, ofService] = computeLeaderRecoveries(together.runs, ledUs);
    // Bully checks its leader only periodically, so detection takes most of its recovery time.
    expect(ofBully?.soughtUs).toBeGreaterThan(ofRaft?.soughtUs ?? Infinity);
    for (const { us, soughtUs } of [ofRaft!, ofBully!]) {
      expect(soughtUs).toBeGreaterThan(0);
      expect(soughtUs).toBeLessThan(us);
    }
    expect(ofService).toMatchObject({ soughtUs: null, isServed: true });
  });

  it('times the next election if the first leader crashes in the instant that it wins', () => {
    const { together, ledUs } = compare(raft(), 'bully');
    together.seekUs(ledUs);
    together.act({ do: 'crash', node: 'leader' });
    together.seekUs(ledUs + 2_000_000);
    const { facts, leadershipPeriods } = together.runs[0]!;
    expect(leadershipPeriods[0]).toMatchObject({ fromUs: ledUs, toUs: ledUs });
    const attempt = facts.find(({ fact, us }) => fact === 'attempt' && us > ledUs)!;
    expect(computeLeaderRecoveries(together.runs, ledUs)[0]?.soughtUs).toBe(attempt.us - ledUs);
  });

  it('does not end while the fault may still be undetected', () => {
    const all = compare(raft(), 'bully');
    const { together, ledUs } = all;
    together.seekUs(ledUs + 200_000);
    together.act({ do: 'pause', node: 'leader' });
    expect(statesAt(all, ledUs + 210_000).over).toBe(false);
  });

  it('is reported as impossible when too few nodes remain', () => {
    const all = compare(raft(), 'bully');
    const { together, ledUs } = all;
    together.seekUs(ledUs + 200_000);
    together.act({ do: 'crash', node: ['leader', 'follower', 'any'] });
    const { states, first, over } = statesAt(all, ledUs + 3_000_000);
    expect(states).toEqual(['never', 'again']);
    expect(first).toEqual([false, true]);
    expect(over).toBe(true);
  });
});
