/** Tests that each built-in Kubernetes scenario behaves as its description says. */
import { describe, expect, it } from 'vitest';
import { countMaxConcurrentLeaders } from '../../shared/testing/serviceTestRun';
import { algorithm } from '../index';
import { runKubernetesScenarioDocument } from './runScenario';
import type { KubernetesTestRun } from './runScenario';
import { getAlgorithmPresets } from '../../../scenario/library/loadAlgorithmPresets';

function runPreset(id: string): KubernetesTestRun {
  return runKubernetesScenarioDocument(
    getAlgorithmPresets(algorithm).find((one) => one.id === id)?.scenario,
  );
}

/** Returns the time in ms at which the first leader stepped down. */
function getFirstStepDownMs(run: KubernetesTestRun): number {
  const [first] = run.leaderRoleStarts();
  return run.roles(first?.[0] ?? '').find(([ms, role]) => role === 'standby' && ms > 100)?.[0] ?? 0;
}

describe('Kubernetes presets', () => {
  it('typical: another candidate takes over after one lease duration and at most two polls', () => {
    const run = runPreset('typical').to(8000);
    const [first, second] = run.leaderRoleStarts();
    const renewed =
      run
        .applied('LE2', first?.[0])
        .filter((ms) => ms < 2000)
        .at(-1) ?? 0;
    const waited = (second?.[1] ?? 0) - renewed;
    expect(second?.[0]).not.toBe(first?.[0]);
    expect(waited).toBeGreaterThan(3000);
    expect(waited).toBeLessThan(3000 + 2 * 440 + 4 * 15 + 2 * 30);
    expect(run.stored().record?.leaderTransitions).toBe(1);
  });

  it('best: the next candidate acquires the lease within one poll, without waiting for expiry', () => {
    const run = runPreset('best').to(4000);
    const next = run.leaderRoleStarts()[1]?.[1] ?? Infinity;
    expect(next).toBeGreaterThan(2000);
    expect(next).toBeLessThan(2000 + 440 + 100);
    expect(run.leaderRoleStarts()[1]?.[0]).not.toBe(run.leaderRoleStarts()[0]?.[0]);
  });

  it("worst: a restarted node waits for its old process's lease to expire", () => {
    const run = runPreset('worst').to(8000);
    expect(run.leaderRoleStarts()).toHaveLength(2);
    expect(run.leaderRoleStarts()[1]?.[1]).toBeGreaterThan(2050 + 3000);
    expect(run.stored().record?.leaderTransitions).toBe(1);
  });

  it('cut-off: the leader steps down before another candidate takes over', () => {
    const run = runPreset('cut-off').to(11_000);
    expect(getFirstStepDownMs(run)).toBeLessThan(4200);
    expect(run.leaderRoleStarts()[1]?.[1]).toBeGreaterThan(getFirstStepDownMs(run));
    expect(countMaxConcurrentLeaders(run)).toBe(1);
  });

  it('let-go: two leaders overlap until the release is acknowledged, unless careful is set', () => {
    const run = runPreset('let-go').to(6000);
    const next = run.leaderRoleStarts()[1]?.[1] ?? Infinity;
    expect(countMaxConcurrentLeaders(run)).toBe(2);
    expect(getFirstStepDownMs(run)).toBeGreaterThan(next);
    const preset = getAlgorithmPresets(algorithm).find(({ id }) => id === 'let-go')?.scenario as {
      readonly params: object;
    };
    const careful = { ...preset, params: { ...preset.params, careful: true } };
    expect(countMaxConcurrentLeaders(runKubernetesScenarioDocument(careful).to(6000))).toBe(1);
  });

  it('only let-go, pause and drift have two leaders at once', () => {
    for (const { id } of getAlgorithmPresets(algorithm)) {
      const maxLeaders = countMaxConcurrentLeaders(runPreset(id).to(10_000));
      expect(maxLeaders, id).toBe(['let-go', 'pause', 'drift'].includes(id) ? 2 : 1);
    }
  });

  it('no-server: there is no leader from the renew deadline until the API server restarts', () => {
    const run = runPreset('no-server').to(9000);
    expect(getFirstStepDownMs(run)).toBeLessThan(4200);
    expect(run.leaderRoleStarts()).toHaveLength(2);
    expect(run.leaderRoleStarts()[1]?.[1]).toBeGreaterThan(7000);
    expect(run.leaderRoleStarts()[1]?.[1]).toBeLessThan(7600);
  });

  it('lost-answer: the leader reads its own record and remains the leader', () => {
    const run = runPreset('lost-answer').to(6000);
    expect(run.applied('TR5')).toHaveLength(1);
    expect(run.leaderRoleStarts()).toHaveLength(1);
    expect(run.applied('RD1')).toEqual([]);
  });

  it('race: only one of the updates based on the same version succeeds', () => {
    const run = runPreset('race').to(4000);
    const attempts = run.applied('TR6').filter((ms) => ms > 1500);
    expect(attempts.length).toBeGreaterThan(1);
    expect(run.applied('TR7').filter((ms) => ms > 1500).length).toBe(attempts.length - 1);
    expect(run.stored().record?.leaderTransitions).toBe(1);
  });
});
