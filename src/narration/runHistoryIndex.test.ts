/** Tests that run history lookups give the same results as a linear scan of the facts. */
import { describe, expect, it } from 'vitest';
import { algorithm as raft } from '../algorithms/raft/index';
import type { Fact } from '../engine/protocol';
import type { RunView } from '../session/types';
import { countSortedValuesAtMost } from '../lib/collections/countSortedValuesAtMost';
import { getRunHistory, TimeSeries } from './runHistoryIndex';
import { RecordedRun, createTestScenario } from './testing/recordedRun';

const FAULTS = createTestScenario(raft, {
  seed: '4',
  commands: [
    { atMs: 500, do: 'partition', groups: [['leader', 'any'], ['rest']] },
    { atMs: 1500, do: 'heal' },
    { atMs: 2000, do: 'crash', node: 'leader' },
    { atMs: 2400, do: 'pause', node: 'any', forMs: 500 },
    { atMs: 3000, do: 'restart', node: 'crashed' },
  ],
});

/**
 * Reference implementation: scans the facts up to `us` for nodes that believe they are the leader.
 */
function scanLeaderClaims(facts: readonly Fact[], us: number): string {
  const claims = new Map<string, number | null>();
  for (const fact of facts) {
    if (fact.us > us) break;
    if (fact.fact === 'crashed') claims.delete(fact.node);
    if (fact.fact !== 'belief') continue;
    if (fact.leader === fact.node) claims.set(fact.node, fact.attempt);
    else claims.delete(fact.node);
  }
  return JSON.stringify([...claims].sort(([a], [b]) => (a < b ? -1 : 1)));
}

describe('TimeSeries', () => {
  it('returns the latest value by time and by event count', () => {
    const series = new TimeSeries('none');
    const fact = (event: number, us: number) => ({ event, us }) as unknown as Fact;
    series.push(fact(3, 10), 'a');
    series.push(fact(3, 10), 'b');
    series.push(fact(7, 20), 'c');
    expect([9, 10, 19, 20, 99].map((us) => series.at(us))).toEqual(['none', 'b', 'b', 'c', 'c']);
    expect([0, 3, 4, 7, 8].map((n) => series.after(n))).toEqual(['none', 'none', 'b', 'b', 'c']);
    expect(series.last).toBe('c');
  });

  it('counts the sorted numbers up to a limit', () => {
    expect([0, 1, 2, 3, 4].map((limit) => countSortedValuesAtMost([1, 1, 3], limit))).toEqual([
      0, 2, 2, 3, 3,
    ]);
  });
});

describe('getRunHistory', () => {
  const run = new RecordedRun(FAULTS, raft).runUntil(5e6);
  const history = getRunHistory(run);

  it('tracks leadership claims, live nodes and established leaders', () => {
    let maxSimultaneous = 0;
    for (const { us } of run.facts) {
      const believers = [...history.believers.at(us)].sort((a, b) => (a.node < b.node ? -1 : 1));
      const now = JSON.stringify(believers.map(({ node, attempt }) => [node, attempt]));
      expect(now).toBe(scanLeaderClaims(run.facts, us));
      maxSimultaneous = Math.max(maxSimultaneous, believers.length);
    }
    expect(maxSimultaneous).toBe(2);
    expect(history.leaderships.last).toEqual(run.world.leaderships);
    for (const id of run.world.candidates) {
      expect(history.node(id).up.last).toBe(run.world.node(id).up);
      expect(history.node(id).belief.last).toEqual(run.world.node(id).belief);
      expect(history.node(id).role.last).toBe(run.world.node(id).role);
    }
  });

  it('reports agreement under a stable leader but not during an election', () => {
    const period = run.leadershipPeriods[0];
    expect(history.agreed.at((period?.fromUs ?? 0) + 30_000)).toBe(true);
    expect(history.agreed.at(1000)).toBe(false);
    expect(history.agreed.at(1_200_000)).toBe(false);
  });

  it('finds an attempt in a range of events', () => {
    const { event } = run.facts.find((fact) => fact.fact === 'attempt')!;
    expect(history.hasAttempt(0, event)).toBe(false);
    expect(history.hasAttempt(event, event + 1)).toBe(true);
    expect(history.hasAttempt(run.trace.length, Infinity)).toBe(false);
  });

  it('grows in place with the run and is rebuilt after a fork', () => {
    const growing = new RecordedRun(FAULTS, raft).runUntil(4e5);
    const first = getRunHistory(growing);
    growing.runUntil(5e6);
    expect(getRunHistory(growing)).toBe(first);
    expect(first.length).toBe(growing.facts.length);
    expect(JSON.stringify(first.leaderships)).toBe(JSON.stringify(history.leaderships));
    const forked = { ...copyRunView(growing), revision: 0 };
    const before = getRunHistory(forked);
    forked.revision = 1;
    forked.facts.length = 3;
    expect(getRunHistory(forked)).not.toBe(before);
    expect(getRunHistory(forked).length).toBe(3);
  });
});

function copyRunView(run: RecordedRun): RunView & { facts: Fact[]; revision: number } {
  return { facts: run.facts.slice(), world: run.world, algorithm: raft } as unknown as RunView & {
    facts: Fact[];
    revision: number;
  };
}
