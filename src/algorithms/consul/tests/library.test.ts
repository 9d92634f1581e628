/** How Consul's own lock library behaves when things go wrong, with the usual times: api/lock.go, api/session.go. */
import { describe, expect, it } from 'vitest';
import type { Command } from '../../../scenario/types';
import { leadersAtOnce } from '../../shared/testing/playing';
import { params, resolveParams } from '../protocol/params';
import { playDocument } from './runs';
import type { Played } from './runs';

const usual = Object.fromEntries(params.map((spec) => [spec.name, spec.default]));

function play(commands: readonly Command[], given: object = {}): Played {
  return playDocument({
    v: 2,
    algorithm: 'consul',
    nodes: 2,
    seed: '7',
    network: { delayMs: 10 },
    commands,
    params: given,
  });
}

/** When the first leader took another role, ms; Infinity: never. */
function stopped(run: Played): number {
  const [node, since] = run.led()[0] ?? ['', 0];
  return run.roles(node).find(([ms, role]) => ms > since && role !== 'leader')?.[0] ?? Infinity;
}

const CUT: Command = { atMs: 60_000, do: 'partition', groups: [['leader'], ['rest']] };

describe('a leader that is cut off (issue 18271)', () => {
  it('leads until TCP gives up its query, minutes after another has the lock', () => {
    const run = play([CUT]).to(500_000);
    const next = run.led()[1]?.[1] ?? 0;
    expect(next).toBeGreaterThan(60_000 + 30_000);
    expect(next).toBeLessThan(60_000 + 30_000 + 15_000 + 6000);
    expect(stopped(run)).toBeGreaterThan(60_000 + 300_000);
    expect(stopped(run)).toBeLessThan(60_000 + 316_000);
    expect(leadersAtOnce(run)).toBe(2);
  });

  it('stops within one TTL if it is careful, and nobody leads beside it', () => {
    const run = play([CUT], { careful: true }).to(200_000);
    expect(stopped(run)).toBeGreaterThan(60_000);
    expect(stopped(run)).toBeLessThan(60_000 + 15_000);
    expect(run.led()).toHaveLength(2);
    expect(leadersAtOnce(run)).toBe(1);
  });

  it('renews no more after one TTL without an answer, even when the link is back', () => {
    const run = play([CUT, { atMs: 78_000, do: 'heal' }]).to(200_000);
    const [first = ''] = run.led()[0] ?? [];
    expect(run.applied('CL7', first)).toHaveLength(1);
    const renewals = run.applied('CL3', first).filter((ms) => ms > 78_000 && ms < stopped(run));
    expect(renewals).toEqual([]);
    // Its query tells it, as soon as the server has ended the session.
    expect(run.applied('LK6', first)).toHaveLength(1);
    expect(stopped(run) - (run.applied('LD2')[0] ?? 0)).toBeCloseTo(10, 1);
  });
});

describe('a server that dies', () => {
  const restart: Command = { atMs: 63_000, do: 'restart', node: 's1' };

  it('as a process: the leader hears it one delay later, stops, and finds its lock again', () => {
    const crash: Command = { atMs: 60_000, do: 'crash', node: 's1' };
    const run = play([crash, restart], { ttlMs: 30_000 }).to(100_000);
    expect(stopped(run)).toBeCloseTo(60_010, 1);
    expect(run.led().map(([node]) => node)).toEqual([run.led()[0]?.[0], run.led()[0]?.[0]]);
    expect(run.database().key?.lockIndex).toBe(1);
  });

  it('with its machine: the leader hears nothing, and leads on', () => {
    const power: Command = { atMs: 60_000, do: 'crash', node: 's1', how: 'power' };
    const run = play([power, restart]).to(100_000);
    expect(stopped(run)).toBe(Infinity);
  });
});

describe('a client that was refused the lock', () => {
  it('waits 5 s before it looks again (DefaultLockRetryTime), whatever the lock-delay', () => {
    for (const lockDelayMs of [12_000, 60_000]) {
      const end: Command = { atMs: 60_000, do: 'act', node: 'leader', action: 'destroy' };
      const run = play([end], { lockDelayMs }).to(80_000);
      const node = run.led()[0]?.[0] === 'n1' ? 'n2' : 'n1';
      const rests = run.applied('LK7', node);
      const looks = run.applied('LK9', node);
      expect(looks.length).toBeGreaterThan(2);
      for (const [index, ms] of looks.entries()) expect(ms - (rests[index] ?? 0)).toBe(5000);
    }
  });

  it('may be refused for 60 s at most: a longer lock-delay is none', () => {
    expect(() => play([], { lockDelayMs: 60_000 })).not.toThrow();
    expect(() => play([], { lockDelayMs: 60_001 })).toThrow('lockDelayMs');
  });
});

describe('the usual times', () => {
  it('are those of raft_multiplier 5, with PreVote as in hashicorp/raft 1.7', () => {
    expect(resolveParams(usual)).toMatchObject({
      electionTimeoutUsMin: 5_000_000,
      electionTimeoutUsMax: 10_000_000,
      heartbeatUs: 500_000,
      quorumUs: 2_500_000,
      checkQuorum: true,
      preVote: true,
    });
  });

  it('a store leader without its majority steps down within two leader leases', () => {
    const run = play([{ atMs: 60_000, do: 'partition', groups: [['store-leader'], ['rest']] }], {
      replicas: 3,
    }).to(70_000);
    const [down = 0] = run.applied('SV3');
    expect(down).toBeGreaterThan(60_000 + 2000);
    expect(down).toBeLessThan(60_000 + 5000);
  });
});

describe('a wall clock that jumps', () => {
  it('changes nothing: timers and TTLs run on the monotonic clock', () => {
    const jumps = (jumpMs: number): readonly Command[] => [
      { atMs: 30_000, do: 'clock', node: 'leader', jumpMs },
      { atMs: 31_000, do: 'clock', node: 's1', jumpMs: -jumpMs },
      CUT,
    ];
    const roles = (run: Played): unknown => [run.roles('n1'), run.roles('n2'), run.roles('s1')];
    const still = play(jumps(0), { careful: true }).to(150_000);
    for (const jumpMs of [-3_600_000, 3_600_000]) {
      expect(roles(play(jumps(jumpMs), { careful: true }).to(150_000))).toEqual(roles(still));
    }
  });
});
