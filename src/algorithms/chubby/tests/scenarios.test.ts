/** Tests that each built-in Chubby scenario behaves as its description says. */
import { describe, expect, it } from 'vitest';
import { algorithm } from '../index';
import { runChubbyScenarioDocument } from './runScenario';
import type { ChubbyTestRun } from './runScenario';
import { getAlgorithmPresets } from '../../../scenario/library/loadAlgorithmPresets';

function runPreset(id: string): ChubbyTestRun {
  return runChubbyScenarioDocument(
    getAlgorithmPresets(algorithm).find((one) => one.id === id)?.scenario,
  );
}

/** Returns the time at which the node first took the role, or undefined if it never did. */
function findFirstRoleMs(run: ChubbyTestRun, node: string, role: string): number | undefined {
  return run.roles(node).find((one) => one[1] === role)?.[0];
}

/** Returns the largest number of replicas that believed they were the master at the same time. */
function countMaxConcurrentMasters({ facts }: ChubbyTestRun): number {
  const masters = new Set<string>();
  let most = 0;
  for (const fact of facts) {
    if (fact.fact === 'crashed') masters.delete(fact.node);
    if (fact.fact !== 'role') continue;
    if (fact.role === 'master') masters.add(fact.node);
    else masters.delete(fact.node);
    most = Math.max(most, masters.size);
  }
  return most;
}

/**
 * Returns the times, in milliseconds, at which a write was rejected because its sender no longer
 * held the lock.
 */
function listRejectedWriteTimes({ steps }: ChubbyTestRun): readonly number[] {
  return steps.flatMap(({ event, effects }) =>
    effects.some(
      (effect) =>
        effect.do === 'send' && effect.message.type === 'CONTENTS_SET' && !effect.message['done'],
    )
      ? [event.us / 1000]
      : [],
  );
}

describe('Chubby scenarios', () => {
  it('typical: a new master starts epoch 2 within two leases, with no session in jeopardy', () => {
    const run = runPreset('typical').to(6000);
    const elections = run.facts.filter((fact) => fact.fact === 'seated');
    expect(elections).toHaveLength(2);
    expect(elections[1]?.us).toBeLessThan(3_200_000);
    expect(run.client('c1').epoch).toBe(2);
    for (const client of ['c1', 'c2'])
      expect(findFirstRoleMs(run, client, 'jeopardy')).toBeUndefined();
    expect(
      run.replica(String(run.kernel.view.leaderships[0]?.node)).stable.database.sessions,
    ).toHaveLength(2);
  });

  it('best: the next client becomes primary within 60 ms of the release, with no lock-delay', () => {
    const run = runPreset('best').to(4000);
    const after = findFirstRoleMs(run, 'c2', 'primary') ?? Infinity;
    expect(after).toBeGreaterThan(2000);
    expect(after).toBeLessThan(2060);
    expect(run.applied('LK6')).toEqual([]);
  });

  it('worst: the next client becomes primary only after session expiry and the lock-delay', () => {
    const run = runPreset('worst').to(7000);
    const [lost = 0] = run.applied('LK6');
    const after = findFirstRoleMs(run, 'c2', 'primary') ?? 0;
    expect(lost).toBeGreaterThan(2400);
    // The master still answers the last KeepAlive that it received, which extends the session once
    // more.
    expect(lost).toBeLessThan(2000 + 810 + 1200);
    expect(after).toBeGreaterThanOrEqual(lost + 2000);
    expect(run.client('c2').holds).toBe(2);
  });

  it('split-vote: no master is elected until the promises expire', () => {
    const run = runPreset('split-vote').to(3000);
    expect(run.applied('EL1').filter((ms) => ms === 30)).toHaveLength(2);
    expect(run.applied('VO3')[0]).toBeGreaterThan(630);
  });

  it('cut-off: the old primary enters jeopardy before the next one acquires the lock', () => {
    const run = runPreset('cut-off').to(8000);
    const jeopardy = findFirstRoleMs(run, 'c1', 'jeopardy') ?? Infinity;
    expect(jeopardy).toBeLessThan(run.applied('SE9')[0] ?? 0);
    expect(findFirstRoleMs(run, 'c2', 'primary')).toBeGreaterThan(jeopardy + 2000);
    expect(run.applied('CS9')[0]).toBeGreaterThan(6000);
  });

  it('jeopardy-safe and jeopardy-expired: sessions survive a 4.4 s outage but not a 5.7 s one', () => {
    const safe = runPreset('jeopardy-safe').to(10_000);
    const expired = runPreset('jeopardy-expired').to(10_000);
    for (const client of ['c1', 'c2']) {
      expect(findFirstRoleMs(safe, client, 'jeopardy'), client).toBeLessThan(3300);
      expect(findFirstRoleMs(safe, client, 'expired'), client).toBeUndefined();
      expect(safe.client(client).status).toBe('safe');
      expect(findFirstRoleMs(expired, client, 'expired'), client).toBeLessThan(8000);
    }
    const outageMs = [safe, expired].map((run) => (run.applied('VO3').at(-1) ?? 0) - 2000);
    expect(outageMs[0]).toBeGreaterThan(4300);
    expect(outageMs[0]).toBeLessThan(4500);
    expect(outageMs[1]).toBeGreaterThan(5700);
  });

  it('drift: is the only scenario with two masters at once', () => {
    for (const { id } of getAlgorithmPresets(algorithm)) {
      expect(countMaxConcurrentMasters(runPreset(id).to(10_000)), id).toBe(id === 'drift' ? 2 : 1);
    }
  });

  it('late-write: the write arrives after c2 has acquired the lock, and is rejected', () => {
    const run = runPreset('late-write').to(8000);
    const [refused = 0] = listRejectedWriteTimes(run);
    expect(refused).toBeGreaterThan(findFirstRoleMs(run, 'c2', 'primary') ?? Infinity);
    expect(run.applied('CS8').length + run.applied('CS9').length).toBeGreaterThan(0);
  });

  it('stale-answer: c1 believes it is the primary for 20 ms while c2 holds the lock', () => {
    const run = runPreset('stale-answer').to(5000);
    const roles = run.roles('c1').slice(-2);
    expect(roles.map(([, role]) => role)).toEqual(['primary', 'client']);
    expect((roles[1]?.[0] ?? 0) - (roles[0]?.[0] ?? 0)).toBe(20);
    expect(run.client('c2').holds).toBe(2);
  });

  it('worn-out: the master starts a new election after the second replica rejoins', () => {
    const run = runPreset('worn-out').to(9000);
    expect(run.applied('RN4')).toHaveLength(1);
    expect(run.applied('RN4')[0]).toBeGreaterThan(5500);
    expect(run.kernel.view.leaderships).toHaveLength(1);
  });
});
