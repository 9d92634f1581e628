/**
 * Tests that each built-in Consul scenario behaves as its description says.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { countMaxConcurrentLeaders } from '../../shared/testing/serviceTestRun';
import { algorithm } from '../index';
import { runScenarioDocument } from './runScenario';
import type { ConsulTestRun } from './runScenario';
import { getAlgorithmPresets } from '../../../scenario/library/loadAlgorithmPresets';

/** Runs a preset with optional parameter overrides. */
function runPreset(id: string, overrides: object = {}): ConsulTestRun {
  const found = getAlgorithmPresets(algorithm).find((one) => one.id === id)?.scenario;
  const { params, ...rest } = found as { readonly params: object };
  return runScenarioDocument({ ...rest, params: { ...params, ...overrides } });
}

/** Returns the start of the second leadership period, in milliseconds. */
const getFailoverMs = (run: ConsulTestRun): number => run.leaderRoleStarts()[1]?.[1] ?? 0;

describe('presets of Consul', () => {
  it('typical: fails over after twice the TTL plus the lock-delay', () => {
    const run = runPreset('typical').to(9000);
    const [lost = 0] = run.applied('LD2');
    const renewed =
      run
        .applied('SE1')
        .filter((ms) => ms < 3020)
        .at(-1) ?? 0;
    expect(lost - renewed).toBeGreaterThan(1900);
    expect(getFailoverMs(run)).toBeGreaterThan(lost + 1000);
    expect(getFailoverMs(run)).toBeLessThan(lost + 1000 + 400);
    expect(run.database().key?.lockIndex).toBe(2);
  });

  it('best: hands over a released lock within a few messages, without a lock-delay', () => {
    const run = runPreset('best').to(6000);
    expect(getFailoverMs(run)).toBeGreaterThan(3000);
    expect(getFailoverMs(run)).toBeLessThan(3080);
    expect(run.applied('LD1')).toEqual([]);
    expect(run.leaderRoleStarts()[1]?.[0]).not.toBe(run.leaderRoleStarts()[0]?.[0]);
  });

  it('worst: restarts the session timer on the new Raft leader', () => {
    const run = runPreset('worst').to(12_000);
    const [, again = 0] = run.applied('SV2');
    const [lost = 0] = run.applied('LD2');
    expect(again).toBeGreaterThan(4500);
    expect(lost).toBeGreaterThan(again + 2000);
    expect(getFailoverMs(run)).toBeGreaterThan(lost + 1000);
  });

  it('lock-delay: frees the lock immediately but denies it until the delay has passed', () => {
    const run = runPreset('lock-delay').to(7000);
    const [lost = 0] = run.applied('LD2');
    expect(lost).toBeLessThan(3020);
    expect(run.applied('LD1')[0]).toBeLessThan(3060);
    expect(getFailoverMs(run)).toBeGreaterThan(lost + 1000);
    expect(getFailoverMs(run)).toBeLessThan(lost + 1400);
  });

  it('shows split brain only in cut-off, pause and drift', () => {
    for (const { id } of getAlgorithmPresets(algorithm)) {
      const most = countMaxConcurrentLeaders(runPreset(id).to(10_000));
      expect(most, id).toBe(['cut-off', 'pause', 'drift'].includes(id) ? 2 : 1);
    }
  });

  it('cut-off: has two leaders until the TCP timeout, unless “careful” stops the old one after a TTL', () => {
    const run = runPreset('cut-off').to(30_000);
    const [old, next] = run.leaderRoleStarts();
    const getStepDownMs = (of: ConsulTestRun): number =>
      of.roles(old?.[0] ?? '').find(([ms, role]) => ms > 3000 && role !== 'leader')?.[0] ??
      Infinity;
    expect(next?.[1]).toBeLessThan(7000);
    expect(getStepDownMs(run)).toBeGreaterThan(20_000);
    expect(run.applied('LK8', old?.[0])).toEqual([getStepDownMs(run)]);

    const careful = runPreset('cut-off', { careful: true }).to(30_000);
    expect(careful.leaderRoleStarts()).toEqual(run.leaderRoleStarts());
    expect(getStepDownMs(careful)).toBeLessThan(4000);
    expect(countMaxConcurrentLeaders(careful)).toBe(1);
  });

  it('store-leader: restores the same client as leader after a Raft failover', () => {
    const run = runPreset('store-leader').to(9000);
    expect(run.applied('SV2')).toHaveLength(2);
    const [first, again] = run.leaderRoleStarts();
    expect(again?.[0]).toBe(first?.[0]);
    expect(run.leaderRoleStarts()).toHaveLength(2);
    expect(run.database().key?.lockIndex).toBe(1);
    expect(run.applied('CL6')).toEqual([]);
  });

  it('stale-store: never commits the release sent to the partitioned server', () => {
    const run = runPreset('stale-store').to(9000);
    expect(run.applied('raft:AE5').length).toBeGreaterThan(0);
    expect(run.applied('RL3')).toEqual([]);
    expect(run.applied('SV3')[0]).toBeLessThan(3700);
  });

  it('all-restart: restores the sessions and the lock from the log', () => {
    const run = runPreset('all-restart').to(4500);
    const restarts = run.steps.filter(({ event }) => event.kind === 'restart');
    expect(restarts).toHaveLength(3);
    expect(run.database().sessions.length).toBeGreaterThanOrEqual(3);
    expect(run.database().key?.lockIndex).toBe(1);
    const [first, again] = run.leaderRoleStarts();
    expect(again?.[0]).toBe(first?.[0]);
  });

  it('pre-vote: rejects the server that missed the release, without starting a new term', () => {
    const run = runPreset('pre-vote').to(9000);
    expect(run.applied('raft:PV3').length).toBeGreaterThan(0);
    expect(run.applied('SV2')).toHaveLength(1);
  });

  it('delete: resets the LockIndex while the fencing token keeps increasing', () => {
    const run = runPreset('delete').to(9000);
    expect(run.leaderRoleStarts()).toHaveLength(3);
    expect(run.database().key?.lockIndex).toBe(1);
    const tokens = run.facts.flatMap((fact) => (fact.fact === 'attempt' ? [fact.key] : []));
    expect(tokens).toHaveLength(3);
    expect([...tokens].sort((a, b) => a - b)).toEqual(tokens);
  });
});
