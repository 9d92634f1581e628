/**
 * Tests that the client handles faults like Consul's lock library (api/lock.go, api/session.go),
 * using the default timing.
 */
import { describe, expect, it } from 'vitest';
import type { Command } from '../../../engine/protocol';
import { countMaxConcurrentLeaders } from '../../shared/testing/serviceTestRun';
import { algorithm } from '../index';
import { runScenarioDocument } from './runScenario';
import type { ConsulTestRun } from './runScenario';

const defaults = Object.fromEntries(algorithm.params.map((spec) => [spec.name, spec.default]));

function createRun(commands: readonly Command[], overrides: object = {}): ConsulTestRun {
  return runScenarioDocument({
    v: 2,
    algorithm: 'consul',
    nodes: 2,
    seed: '7',
    network: { delayMs: 10 },
    commands,
    params: overrides,
  });
}

/** Returns when the first leader stepped down, in milliseconds, or Infinity if it never did. */
function getStepDownMs(run: ConsulTestRun): number {
  const [node, since] = run.leaderRoleStarts()[0] ?? ['', 0];
  return run.roles(node).find(([ms, role]) => ms > since && role !== 'leader')?.[0] ?? Infinity;
}

const PARTITION_LEADER: Command = { atMs: 60_000, do: 'partition', groups: [['leader'], ['rest']] };

describe('a partitioned leader (issue 18271)', () => {
  it('keeps leading until its query’s TCP timeout, minutes after another client has the lock', () => {
    const run = createRun([PARTITION_LEADER]).to(500_000);
    const next = run.leaderRoleStarts()[1]?.[1] ?? 0;
    expect(next).toBeGreaterThan(60_000 + 30_000);
    expect(next).toBeLessThan(60_000 + 30_000 + 15_000 + 6000);
    expect(getStepDownMs(run)).toBeGreaterThan(60_000 + 300_000);
    expect(getStepDownMs(run)).toBeLessThan(60_000 + 316_000);
    expect(countMaxConcurrentLeaders(run)).toBe(2);
  });

  it('steps down within one TTL with careful on, avoiding split brain', () => {
    const run = createRun([PARTITION_LEADER], { careful: true }).to(200_000);
    expect(getStepDownMs(run)).toBeGreaterThan(60_000);
    expect(getStepDownMs(run)).toBeLessThan(60_000 + 15_000);
    expect(run.leaderRoleStarts()).toHaveLength(2);
    expect(countMaxConcurrentLeaders(run)).toBe(1);
  });

  it('stops renewing after one TTL without a reply, even after the partition heals', () => {
    const run = createRun([PARTITION_LEADER, { atMs: 78_000, do: 'heal' }]).to(200_000);
    const [first = ''] = run.leaderRoleStarts()[0] ?? [];
    expect(run.applied('CL7', first)).toHaveLength(1);
    const renewals = run
      .applied('CL3', first)
      .filter((ms) => ms > 78_000 && ms < getStepDownMs(run));
    expect(renewals).toEqual([]);
    // The blocking query notifies the leader as soon as the server invalidates the session.
    expect(run.applied('LK6', first)).toHaveLength(1);
    expect(getStepDownMs(run) - (run.applied('LD2')[0] ?? 0)).toBeCloseTo(10, 1);
  });
});

describe('a server crash', () => {
  const restart: Command = { atMs: 63_000, do: 'restart', node: 's1' };

  it('makes the leader step down after one delay and later resume, if only the process crashes', () => {
    const crash: Command = { atMs: 60_000, do: 'crash', node: 's1' };
    const run = createRun([crash, restart], { ttlMs: 30_000 }).to(100_000);
    expect(getStepDownMs(run)).toBeCloseTo(60_010, 1);
    expect(run.leaderRoleStarts().map(([node]) => node)).toEqual([
      run.leaderRoleStarts()[0]?.[0],
      run.leaderRoleStarts()[0]?.[0],
    ]);
    expect(run.database().key?.lockIndex).toBe(1);
  });

  it('goes unnoticed by the leader if the machine loses power', () => {
    const power: Command = { atMs: 60_000, do: 'crash', node: 's1', how: 'power' };
    const run = createRun([power, restart]).to(100_000);
    expect(getStepDownMs(run)).toBe(Infinity);
  });
});

describe('a client that was denied the lock', () => {
  it('retries after 5 s (DefaultLockRetryTime), regardless of the lock-delay', () => {
    for (const lockDelayMs of [12_000, 60_000]) {
      const end: Command = { atMs: 60_000, do: 'act', node: 'leader', action: 'destroy' };
      const run = createRun([end], { lockDelayMs }).to(80_000);
      const node = run.leaderRoleStarts()[0]?.[0] === 'n1' ? 'n2' : 'n1';
      const waitStarts = run.applied('LK7', node);
      const retries = run.applied('LK9', node);
      expect(retries.length).toBeGreaterThan(2);
      for (const [index, ms] of retries.entries()) expect(ms - (waitStarts[index] ?? 0)).toBe(5000);
    }
  });

  it('cannot be configured with a lock-delay above 60 s', () => {
    expect(() => createRun([], { lockDelayMs: 60_000 })).not.toThrow();
    expect(() => createRun([], { lockDelayMs: 60_001 })).toThrow('lockDelayMs');
  });
});

describe('default timing', () => {
  it('matches raft_multiplier 5, with PreVote on as in hashicorp/raft 1.7', () => {
    expect(algorithm.resolveParams(defaults)).toMatchObject({
      electionTimeoutUsMin: 5_000_000,
      electionTimeoutUsMax: 10_000_000,
      heartbeatUs: 500_000,
      quorumUs: 2_500_000,
      checkQuorum: true,
      preVote: true,
    });
  });

  it('makes a Raft leader without a majority step down within two leader leases', () => {
    const run = createRun(
      [{ atMs: 60_000, do: 'partition', groups: [['store-leader'], ['rest']] }],
      {
        replicas: 3,
      },
    ).to(70_000);
    const [down = 0] = run.applied('SV3');
    expect(down).toBeGreaterThan(60_000 + 2000);
    expect(down).toBeLessThan(60_000 + 5000);
  });
});

describe('a wall clock jump', () => {
  it('has no effect because timers and TTLs use the monotonic clock', () => {
    const jumps = (jumpMs: number): readonly Command[] => [
      { atMs: 30_000, do: 'clock', node: 'leader', jumpMs },
      { atMs: 31_000, do: 'clock', node: 's1', jumpMs: -jumpMs },
      PARTITION_LEADER,
    ];
    const roles = (run: ConsulTestRun): unknown => [
      run.roles('n1'),
      run.roles('n2'),
      run.roles('s1'),
    ];
    const baseline = createRun(jumps(0), { careful: true }).to(150_000);
    for (const jumpMs of [-3_600_000, 3_600_000]) {
      expect(roles(createRun(jumps(jumpMs), { careful: true }).to(150_000))).toEqual(
        roles(baseline),
      );
    }
  });
});
