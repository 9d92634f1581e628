/**
 * Checks Kubernetes leader election against published numbers and test cases. Each test is named
 * after the ID of the result it checks.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { algorithm } from '../index';
import { getParamWarnings } from '../protocol/params';
import { countMaxConcurrentLeaders } from '../../shared/testing/serviceTestRun';
import { runKubernetesScenarioDocument } from './runScenario';
import type { KubernetesTestRun } from './runScenario';
import type { LeaseRecord, Params } from '../protocol/types';

const resolve = algorithm.resolveParams as (given: object) => Params;
const defaultParams = Object.fromEntries(algorithm.params.map((spec) => [spec.name, spec.default]));

function play(overrides: object): KubernetesTestRun {
  return runKubernetesScenarioDocument({
    v: 2,
    algorithm: 'kubernetes',
    nodes: 3,
    seed: '7',
    network: { delayMs: 1 },
    ...overrides,
  });
}

/**
 * Returns the time in ms at which the API server last accepted a write from this node before
 * `beforeMs`.
 */
function getLastWriteMs(run: KubernetesTestRun, node: string, beforeMs: number): number {
  const stored = run.steps.flatMap(({ event, from, effects }) =>
    from === node && effects.some((one) => one.do === 'rule' && one.id === 'AS4')
      ? [event.us / 1000]
      : [],
  );
  return stored.filter((ms) => ms < beforeMs).at(-1) ?? 0;
}

describe('O-L25', () => {
  it('O-L25: defaults to 15 s, 10 s and 2 s, which is valid because 15 > 10 > 1.2 x 2', () => {
    expect(defaultParams).toEqual({
      leaseDurationMs: 15_000,
      renewDeadlineMs: 10_000,
      retryPeriodMs: 2000,
      careful: false,
    });
    const { leaseUs, renewDeadlineUs, retryPeriodUs } = resolve(defaultParams);
    expect(leaseUs).toBeGreaterThan(renewDeadlineUs);
    expect(renewDeadlineUs).toBeGreaterThan(1.2 * retryPeriodUs);
  });

  it.each([
    [{}, []],
    [{ leaseDurationMs: 10_000 }, ['doubt.lease']],
    [{ leaseDurationMs: 1500, renewDeadlineMs: 1000, retryPeriodMs: 200 }, ['doubt.seconds']],
    [{ renewDeadlineMs: 2400 }, ['doubt.retry']],
    [{ renewDeadlineMs: 2401 }, []],
    [{ leaseDurationMs: 12_000 }, ['doubt.round']],
    [{ leaseDurationMs: 13_000 }, []],
  ])(
    'O-L25: warns about settings that NewLeaderElector rejects or that allow two leaders: %o',
    (given, warnings) => {
      expect(getParamWarnings(resolve({ ...defaultParams, ...given }))).toEqual(warnings);
    },
  );

  it('O-L25: candidates poll at intervals of 1 to 2.2 retry periods', () => {
    const run = play({}).to(600_000);
    const [leader] = run.leaderRoleStarts();
    const follower = ['n1', 'n2', 'n3'].find((id) => id !== leader?.[0]) ?? '';
    const polls = run.applied('TR2', follower);
    const gaps = polls.slice(1).map((ms, index) => ms - (polls[index] ?? 0) - 2);
    expect(gaps.length).toBeGreaterThan(150);
    expect(Math.min(...gaps)).toBeGreaterThanOrEqual(2000);
    expect(Math.max(...gaps)).toBeLessThanOrEqual(4400);
    // The mean shows that the retry intervals are spread over their whole range, not clustered at
    // one end.
    const mean = gaps.reduce((sum, gap) => sum + gap, 0) / gaps.length;
    expect(mean).toBeGreaterThan(3000);
    expect(mean).toBeLessThan(3400);
  });

  it('O-L25: failover takes 15 to 23.8 s from the last renewal for all 60 seeds', () => {
    const spans = Array.from({ length: 60 }, (_, index) => {
      const run = play({
        nodes: 2,
        seed: String(index + 1),
        commands: [{ atMs: [20_000, 24_000], do: 'crash', node: 'leader' }],
      }).to(60_000);
      const [first, second] = run.leaderRoleStarts();
      return (second?.[1] ?? 0) - getLastWriteMs(run, first?.[0] ?? '', 24_000);
    });
    expect(Math.min(...spans)).toBeGreaterThan(15_000);
    expect(Math.max(...spans)).toBeLessThan(23_820);
    // The measured times come close to both the lower and the upper bound.
    expect(Math.min(...spans)).toBeLessThan(17_500);
    expect(Math.max(...spans)).toBeGreaterThan(20_500);
  });

  it('O-L25: a partitioned leader steps down 2 s + 10 s after its last renewal', () => {
    for (let seed = 1; seed <= 30; seed++) {
      const run = play({
        seed: String(seed),
        commands: [{ atMs: [20_000, 24_000], do: 'partition', groups: [['leader'], ['rest']] }],
      }).to(60_000);
      const leader = run.leaderRoleStarts()[0]?.[0] ?? '';
      const [stepDownMs = 0] = run.applied('RD1', leader);
      const last =
        run
          .applied('LE2', leader)
          .filter((ms) => ms < stepDownMs)
          .at(-1) ?? 0;
      expect(stepDownMs - last, `seed ${seed}`).toBeLessThanOrEqual(12_000);
      expect(stepDownMs - last, `seed ${seed}`).toBeGreaterThan(11_990);
      expect(countMaxConcurrentLeaders(run), `seed ${seed}`).toBe(1);
    }
  });

  it.each([
    ['within', -195_000, 1],
    ['beyond', -300_000, 2],
  ])(
    'O-L25: tolerates clock rate ratios only up to 1.25 (%s the limit, %s ppm)',
    (_, ppm, maxLeaders) => {
      const worst = Array.from({ length: 12 }, (_one, index) =>
        countMaxConcurrentLeaders(
          play({
            seed: String(index + 1),
            commands: [
              { atMs: 10_000, do: 'clock', node: 'leader', ppm },
              { atMs: [20_000, 24_000], do: 'partition', groups: [['leader'], ['rest']] },
            ],
          }).to(70_000),
        ),
      );
      expect(Math.max(...worst)).toBe(maxLeaders);
    },
  );
});

describe('API server outage', () => {
  const OPENSHIFT = { leaseDurationMs: 137_000, renewDeadlineMs: 107_000, retryPeriodMs: 26_000 };

  /**
   * Counts how many of 40 runs make the leader step down. The outage start times are spread over
   * two retry periods.
   */
  function countStepDowns(given: object, outageMs: number, fault: object, repair: object): number {
    const retryMs = resolve({ ...defaultParams, ...given }).retryPeriodUs / 1000;
    return Array.from({ length: 40 }, (_, index) => {
      const atMs = retryMs + (index * retryMs) / 20;
      return play({
        seed: String(index),
        params: given,
        network: { delayMs: [5, 15] },
        commands: [
          { atMs, ...fault },
          { atMs: atMs + outageMs, ...repair },
        ],
      }).to(atMs + outageMs + 7 * retryMs);
    }).filter((run) => run.applied('RD1').length > 0).length;
  }

  const CRASH = { do: 'crash', node: 's1' };
  const RESTART = { do: 'restart', node: 's1' };

  it.each([
    ['8 s by default', {}, 8000, 10_100],
    ['78 s with the settings of OpenShift', OPENSHIFT, 78_000, 131_000],
  ])('the leader survives an API server crash lasting %s', (_, given, toleratedMs, tooLongMs) => {
    expect(countStepDowns(given, toleratedMs, CRASH, RESTART)).toBe(0);
    expect(countStepDowns(given, tooLongMs, CRASH, RESTART)).toBeGreaterThan(35);
  });

  it('the leader steps down sooner after a power loss or a partition, because its requests time out', () => {
    const partition = { do: 'partition', groups: [['s1'], ['rest']] };
    expect(countStepDowns({}, 8000, { ...CRASH, how: 'power' }, RESTART)).toBe(40);
    expect(countStepDowns({}, 8000, partition, { do: 'heal' })).toBe(40);
  });

  it('a request fails immediately if the server crashes while it is pending', () => {
    const run = play({
      nodes: 1,
      commands: [
        { atMs: 1000, do: 'pause', node: 's1' },
        { atMs: 2500, ...CRASH },
      ],
    }).to(5000);
    expect(run.applied('TR9')).toEqual([2501, 2503, 4006, 4008]);
  });
});

describe('C-K10', () => {
  const CLOCK = { atMs: 1, do: 'clock', node: 'n2', ppm: 0 };

  /** Returns the stored record after each write. */
  function getRecordHistory(run: KubernetesTestRun): readonly LeaseRecord[] {
    const found: LeaseRecord[] = [];
    for (const { node, after, event } of run.steps) {
      if (node !== 's1' || event.kind !== 'deliver' || after === null) continue;
      const { record } = after.stable as { readonly record: LeaseRecord | null };
      if (record !== null && found.at(-1) !== record) found.push(record);
    }
    return found;
  }

  it('C-K10: acquires the lease with zero transitions if no record exists', () => {
    const run = play({ nodes: 1 }).to(1000);
    expect(run.leaderRoleStarts()).toEqual([['n1', 4]]);
    expect(run.stored()).toMatchObject({ resourceVersion: 1, record: { leaderTransitions: 0 } });
  });

  it('C-K10: acquires a lease that has no holder and increments the transition count', () => {
    const run = play({
      nodes: 2,
      commands: [{ atMs: 5000, do: 'act', node: 'leader', action: 'release' }],
    }).to(12_000);
    const released = getRecordHistory(run).findIndex(({ holder }) => holder === null);
    expect(getRecordHistory(run)[released]).toMatchObject({ leaderTransitions: 0 });
    expect(getRecordHistory(run)[released + 1]).toMatchObject({ leaderTransitions: 1 });
    // The lease is acquired at the first poll, without waiting for it to expire.
    expect(run.leaderRoleStarts()[1]?.[1]).toBeLessThan(5000 + 4400 + 10);
  });

  it("C-K10: does not acquire another holder's lease on first seeing it", () => {
    // n2 starts 20 s after the last renewal, but counts only the time that it has observed itself.
    const run = play({
      nodes: 2,
      commands: [
        { atMs: 0, do: 'crash', node: 'n2' },
        { atMs: 20_000, do: 'crash', node: 'n1' },
        { atMs: 40_000, do: 'restart', node: 'n2' },
      ],
    }).to(70_000);
    expect(run.applied('TR4', 'n2')[0]).toBeLessThan(40_010);
    expect(run.leaderRoleStarts()[1]?.[0]).toBe('n2');
    expect(run.leaderRoleStarts()[1]?.[1]).toBeGreaterThan(55_000);
  });

  it('C-K10: acquires a lease seen unchanged for its full duration and increments the transition count', () => {
    const run = play({ nodes: 2, commands: [CLOCK, { atMs: 9000, do: 'crash', node: 'leader' }] });
    run.to(40_000);
    expect(run.leaderRoleStarts()).toHaveLength(2);
    expect(run.stored().record).toMatchObject({ leaderTransitions: 1 });
  });

  it('C-K10: renews its own lease without changing the transition count or acquireTime', () => {
    const run = play({ nodes: 1 }).to(60_000);
    const records = getRecordHistory(run);
    expect(records.length).toBeGreaterThan(25);
    expect(new Set(records.map((one) => `${one.leaderTransitions} ${one.acquireTime}`)).size).toBe(
      1,
    );
    expect(new Set(records.map((one) => one.renewTime)).size).toBe(records.length);
  });

  it('C-K10: never compares the stored timestamps with a local clock', () => {
    const runWithOffset = (offsetMs: number): KubernetesTestRun =>
      play({
        clocks: { n1: { offsetMs }, n2: { offsetMs: -offsetMs } },
        commands: [{ atMs: 20_000, do: 'crash', node: 'leader' }],
      }).to(60_000);
    expect(runWithOffset(0).leaderRoleStarts()).toEqual(
      runWithOffset(1_000_000).leaderRoleStarts(),
    );
  });
});
