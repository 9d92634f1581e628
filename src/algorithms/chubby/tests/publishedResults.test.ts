/**
 * Checks Chubby against published results for leases, sessions, jeopardy and the grace period. Each
 * test is named after the ID of the result that it checks.
 */
import { describe, expect, it } from 'vitest';
import { algorithm } from '../index';
import { applyDriftMargin } from '../protocol/params';
import type { Params } from '../protocol/params';
import { runChubbyScenarioDocument } from './runScenario';
import type { ChubbyTestRun } from './runScenario';

const defaults = Object.fromEntries(algorithm.params.map((spec) => [spec.name, spec.default]));

/** Runs Chubby with the paper's timings. All replicas are down from 30 s until `untilMs`. */
function runOutage(untilMs: number, seed = '7'): ChubbyTestRun {
  const node = ['n1', 'n2', 'n3', 'n4', 'n5'];
  return runChubbyScenarioDocument({
    v: 2,
    algorithm: 'chubby',
    nodes: 5,
    seed,
    network: { delayMs: [5, 15] },
    initial: { leader: 'n1' },
    commands: [
      { atMs: 30_000, do: 'crash', node },
      { atMs: untilMs, do: 'restart', node },
    ],
  });
}

const getFirstElectionMs = (run: ChubbyTestRun): number => run.applied('VO3')[0] ?? 0;

/** Returns a client's role changes from 30 s on, in order. */
function listRolesAfterOutage(run: ChubbyTestRun, client: string): readonly string[] {
  return run.roles(client).flatMap(([ms, role]) => (ms < 30_000 ? [] : [role]));
}

describe('O-L1', () => {
  it('O-L1: the default margin satisfies T_h (1 + rho) <= T_g (1 - rho)', () => {
    const resolved = algorithm.resolveParams(defaults) as Params;
    const holderUs = applyDriftMargin(resolved.leaseUs, resolved);
    // A 5% margin tolerates clocks that are off by 2.5% in either direction.
    expect(holderUs * 1.025).toBeLessThanOrEqual(resolved.leaseUs * 0.975);
    expect(holderUs * 1.026).toBeGreaterThan(resolved.leaseUs * 0.974);
    expect(applyDriftMargin(resolved.sessionLeaseUs, resolved)).toBe(11_400_000);
  });

  it.each([
    ['within the bound', 26_000, 0],
    ['beyond the bound', 400_000, 1],
  ])('O-L1: master leases overlap only with excessive drift (%s, %s ppm)', (_, ppm, overlaps) => {
    const run = runChubbyScenarioDocument({
      v: 2,
      algorithm: 'chubby',
      nodes: 5,
      seed: '3',
      network: { delayMs: 5 },
      params: { leaseMs: 600, renewEveryMs: 200, backoffMs: [1, 200], clients: 0 },
      initial: { leader: 'n1' },
      clocks: { n1: { ppm: -ppm } },
      commands: [{ atMs: 2000, do: 'partition', groups: [['n1'], ['rest']] }],
    }).to(6000);
    const stopped = run.roles('n1').find(([ms, role]) => ms > 2000 && role === 'replica')?.[0] ?? 0;
    expect(getFirstElectionMs(run) > 0).toBe(true);
    expect(stopped > getFirstElectionMs(run)).toBe(overlaps === 1);
  });
});

describe('O-L2', () => {
  it('O-L2: defaults to a 12 s session lease, 45 s grace period and 60 s lock-delay', () => {
    expect(defaults).toMatchObject({
      sessionLeaseMs: 12_000,
      graceMs: 45_000,
      lockDelayMs: 60_000,
    });
    expect(defaults['leaseMs']).toBe(3000);
  });

  it('O-L2: elects a new master within 6 s of a crash in all 30 seeds', () => {
    for (let seed = 1; seed <= 30; seed++) {
      const run = runChubbyScenarioDocument({
        v: 2,
        algorithm: 'chubby',
        nodes: 5,
        seed: String(seed),
        initial: { leader: 'n1' },
        commands: [{ atMs: 10_000, do: 'crash', node: 'n1' }],
      }).to(20_000);
      expect(getFirstElectionMs(run), `seed ${seed}`).toBeGreaterThan(10_000);
      expect(getFirstElectionMs(run), `seed ${seed}`).toBeLessThan(16_000);
    }
  });

  it('O-L2: replaces a crashed primary after its session expires and the 60 s lock-delay ends', () => {
    const run = runChubbyScenarioDocument({
      v: 2,
      algorithm: 'chubby',
      nodes: 5,
      seed: '7',
      initial: { leader: 'n1' },
      commands: [{ atMs: 20_000, do: 'crash', node: 'c1' }],
    }).to(110_000);
    const [lost = 0] = run.applied('LK6');
    // The master still answers the last KeepAlive that it received, which extends the session once
    // more.
    expect(lost).toBeLessThanOrEqual(20_000 + 8100 + 12_000);
    const next = run.roles('c2').find(([, role]) => role === 'primary')?.[0] ?? 0;
    expect(next).toBeGreaterThanOrEqual(lost + 60_000);
    expect(next).toBeLessThan(lost + 60_100);
  });
});

describe('O-L4', () => {
  it('O-L4: sessions stay safe if a master returns before the lease expires', () => {
    // After a restart, a replica waits 3 s plus up to 1 s of backoff before it starts an election.
    const run = runOutage(30_100);
    expect(getFirstElectionMs(run)).toBeLessThan(34_200);
    for (const client of ['c1', 'c2'])
      expect(listRolesAfterOutage(run.to(60_000), client)).toEqual([]);
  });

  it.each([
    ['44 s', 70_850, ['jeopardy', 'safe']],
    ['58 s', 84_850, ['jeopardy', 'expired']],
  ])(
    'O-L4: a %s outage causes jeopardy, then recovery or expiry depending on the grace period',
    (_, untilMs, expectedStates) => {
      const run = runOutage(untilMs).to(untilMs + 25_000);
      for (const client of ['c1', 'c2']) {
        const roles = run.roles(client).filter(([ms]) => ms > 30_000);
        const [jeopardy, next] = roles;
        expect(jeopardy?.[1]).toBe('jeopardy');
        const r = (jeopardy?.[0] ?? 0) - 30_000;
        expect(r).toBeGreaterThan(2000);
        expect(r).toBeLessThanOrEqual(11_400);
        if (expectedStates[1] === 'expired') {
          expect(next?.[1]).toBe('expired');
          // The session expires exactly 45 s (the grace period) after the client's lease runs out.
          expect(next?.[0]).toBeCloseTo(30_000 + r + 45_000, 2);
        } else {
          expect(['client', 'primary']).toContain(next?.[1]);
          expect(next?.[0]).toBeLessThan(30_000 + r + 45_000);
        }
      }
      const goneMs = getFirstElectionMs(run) - 30_000;
      expect(Math.abs(goneMs - (expectedStates[1] === 'safe' ? 44_000 : 58_000))).toBeLessThan(500);
    },
  );
});

describe('B6', () => {
  it.each([
    [1, 0],
    [2, 0],
    [3, 1],
    [4, 1],
    [5, 2],
    [7, 3],
  ])('B6: a cell of %i replicas tolerates %i crashes', (nodes, crashes) => {
    const runWithCrashes = (down: number): ChubbyTestRun =>
      runChubbyScenarioDocument({
        v: 2,
        algorithm: 'chubby',
        nodes,
        seed: '5',
        initial: { leader: 'n1' },
        params: { clients: 0 },
        commands: Array.from({ length: down }, (_, index) => ({
          atMs: 1000,
          do: 'crash',
          node: `n${index + 1}`,
        })),
      }).to(20_000);
    expect(runWithCrashes(crashes).kernel.view.leaderships).toHaveLength(1);
    expect(runWithCrashes(crashes + 1).kernel.view.leaderships).toHaveLength(0);
    expect(algorithm.quorum).toBe(true);
  });
});
