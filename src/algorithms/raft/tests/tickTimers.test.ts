/**
 * Tests of tick-based timers, following etcd's tests: the distribution of election timeouts and the
 * frequency of ties.
 */
import { describe, expect, it } from 'vitest';
import type { Context } from '../../../engine/protocol';
import { RandomStream } from '../../../lib/seededRandomStream';
import { runRaftScenario } from './runScenario';
import { typedLayer } from './singleServerHarness';
import { resolveParams } from '../protocol/params';
import { getElectionTickRange, pickElectionTimeout } from '../protocol/timers';
import type { Ctx, RaftParams } from '../protocol/types';

/** etcd's defaults: 100 ms ticks, ten ticks for the election timeout and one for the heartbeat. */
const ETCD_PARAMS = resolveParams({
  electionTimeoutMs: [1000, 2000],
  heartbeatMs: 100,
  tickMs: 100,
});
const TICK_US = 100_000;
const ELECTION_TICKS = 10;

/** Returns a function that samples election timeouts in ticks, starting exactly on a tick. */
function createTimeoutSampler(seed: string, params: RaftParams = ETCD_PARAMS): () => number {
  const stream = new RandomStream(seed);
  const env = {
    self: 'n1',
    all: [],
    peers: [],
    neighbors: [],
    diameter: 1,
    of: () => [],
    rank: () => 0,
    params,
  };
  const s = typedLayer.init(env);
  const random = { between: (lo: number, hi: number) => stream.between(lo, hi) };
  const ctx = { ...env, now: 0, random } as unknown as Context as Ctx;
  return () => pickElectionTimeout(s, ctx) / TICK_US;
}

describe('O-E10, O-E15 election timeouts in ticks', () => {
  it("are integers distributed uniformly from E to 2E - 1 with etcd's defaults", () => {
    expect(getElectionTickRange(ETCD_PARAMS, TICK_US)).toEqual({
      least: ELECTION_TICKS,
      most: 2 * ELECTION_TICKS - 1,
    });
    const next = createTimeoutSampler('even');
    const counts = new Map<number, number>();
    for (let i = 0; i < 10_000; i++) {
      const ticks = next();
      counts.set(ticks, (counts.get(ticks) ?? 0) + 1);
    }
    expect([...counts.keys()].sort((a, b) => a - b)).toEqual([
      10, 11, 12, 13, 14, 15, 16, 17, 18, 19,
    ]);
    // Each of the ten timeout values should occur about 1000 times. The tolerance is four standard
    // deviations.
    for (const count of counts.values()) expect(Math.abs(count - 1000)).toBeLessThan(120);
  });
});

describe('O-E11 fraction of timers expired by a given tick', () => {
  it.each([
    [5, 0],
    [10, 0.1],
    [13, 0.4],
    [15, 0.6],
    [18, 0.9],
    [20, 1],
  ])('by tick %i, the fraction is %d', (tick, fraction) => {
    const next = createTimeoutSampler(`by ${tick}`);
    let passed = 0;
    for (let i = 0; i < 10_000; i++) if (next() <= tick) passed += 1;
    expect(Math.round(passed / 1000) / 10).toBe(fraction);
  });
});

describe('O-E12 range of election timeouts', () => {
  it('every value occurs within 50 E rounds', () => {
    const next = createTimeoutSampler('every');
    const seen = new Set(Array.from({ length: 50 * ELECTION_TICKS }, () => next()));
    expect(seen.size).toBe(ELECTION_TICKS);
  });
});

/** Returns the fraction of rounds in which several servers time out on the same earliest tick. */
function measureTieRate(servers: number, rounds: number, seed: string): number {
  const next = createTimeoutSampler(seed);
  let count = 0;
  for (let round = 0; round < rounds; round++) {
    const timeouts = Array.from({ length: servers }, () => next());
    const first = Math.min(...timeouts);
    if (timeouts.filter((ticks) => ticks === first).length > 1) count += 1;
  }
  return count / rounds;
}

describe('O-E13, O-E14 ties', () => {
  it('occur in at most 30 percent of 1000 rounds with five servers', () => {
    expect(measureTieRate(5, 1000, 'conflict')).toBeLessThanOrEqual(0.3);
  });

  it.each([
    [2, 0.1],
    [3, 0.145],
    [4, 0.19],
    [5, 0.23335],
  ])('occur among %i servers with probability %d', (servers, fraction) => {
    const rounds = 20_000;
    const deviation = Math.sqrt((fraction * (1 - fraction)) / rounds);
    expect(Math.abs(measureTieRate(servers, rounds, 'exact') - fraction)).toBeLessThan(
      4 * deviation,
    );
  });
});

describe('ticks in a run', () => {
  it("every timer fires on its server's ticks, and each server has a different phase", () => {
    const run = runRaftScenario({
      v: 2,
      algorithm: 'raft',
      nodes: 5,
      seed: '7',
      params: { electionTimeoutMs: [300, 600], heartbeatMs: 100, tickMs: 100, checkQuorum: true },
      commands: [{ atMs: 2000, do: 'crash', node: 'leader' }],
    }).to(4000);
    const phases = new Map<string, Set<number>>();
    for (const { event, node } of run.steps) {
      if (event.kind !== 'timer' || node === null) continue;
      phases.set(node, (phases.get(node) ?? new Set()).add(event.us % TICK_US));
    }
    expect(phases.size).toBeGreaterThan(1);
    for (const phase of phases.values()) expect(phase.size).toBe(1);
    expect(new Set([...phases.values()].flatMap((one) => [...one])).size).toBe(phases.size);
    expect(run.found).toEqual([]);
  });
});
