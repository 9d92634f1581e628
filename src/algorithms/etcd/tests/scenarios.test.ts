/** Tests that each built-in etcd scenario behaves as its description says. */
import { describe, expect, it } from 'vitest';
import { countMaxConcurrentLeaders } from '../../shared/testing/serviceTestRun';
import type { Scenario } from '../../../scenario/types';
import { algorithm } from '../index';
import { runEtcdScenarioDocument } from './runScenario';
import type { EtcdTestRun } from './runScenario';
import { getAlgorithmPresets } from '../../../scenario/library/loadAlgorithmPresets';

/** Runs a preset with optional parameter overrides. */
function runPreset(id: string, params: Scenario['params'] = {}): EtcdTestRun {
  const example = getAlgorithmPresets(algorithm).find((one) => one.id === id)
    ?.scenario as unknown as Scenario;
  return runEtcdScenarioDocument({ ...example, params: { ...example.params, ...params } });
}

const getSelfBelievedLeaders = (run: EtcdTestRun): readonly string[] =>
  run.view.candidates.filter((id) => run.view.node(id).up && run.client(id).role === 'leader');

describe('presets of etcd', () => {
  it('typical: notifies one candidate when the lease expires, and that candidate takes over', () => {
    const run = runPreset('typical').to(10_000);
    const [expired = 0] = run.applied('LE1');
    expect(expired).toBeGreaterThan(5000 + 1000);
    expect(expired).toBeLessThan(5000 + 3000 + 500);
    expect(run.delivered('Deleted')).toHaveLength(1);
    expect(run.establishedLeaders().map(([node, rev]) => [node, rev])).toEqual([
      ['n1', 1],
      ['n2', 2],
    ]);
    expect(run.establishedLeaders()[1]?.[2]).toBeGreaterThan(expired);
  });

  it('best: fails over immediately after a resignation and after a session close', () => {
    const run = runPreset('best').to(10_000);
    const [, second, third] = run.establishedLeaders();
    expect(second?.[2]).toBeLessThan(5000 + 150);
    expect(third?.[2]).toBeLessThan(6500 + 150);
    expect(run.client(run.establishedLeaders()[0]?.[0] ?? '').rev).toBeGreaterThan(5);
    expect(run.applied('LE1')).toEqual([]);
  });

  it('worst: resets every lease on the new Raft leader', () => {
    const run = runPreset('worst').to(18_000);
    const promoted = run.applied('SV2')[1] ?? 0;
    expect(promoted).toBeGreaterThan(9000);
    expect(run.applied('LE1')[0]).toBeGreaterThanOrEqual(promoted + 5000);
    expect(run.establishedLeaders()).toHaveLength(2);
    // The new Raft leader restarts the lease's TTL. Otherwise the lease would have been revoked by
    // 5000 + 5000 + 500 ms.
    expect(run.establishedLeaders()[1]?.[2]).toBeGreaterThan(14_000);
    expect(run.roles('n2').some(([ms, role]) => ms > 2500 && role === 'outside')).toBe(false);
  });

  it('pause: leaves two leaders indefinitely, unless `careful` stops the old one when it resumes', () => {
    expect(getSelfBelievedLeaders(runPreset('pause').to(60_000))).toEqual(['n1', 'n2']);
    const careful = runPreset('pause', { careful: true });
    expect(getSelfBelievedLeaders(careful.to(10_900))).toEqual(['n1', 'n2']);
    expect(getSelfBelievedLeaders(careful.to(11_050))).toEqual(['n2']);
  });

  it('stuck-disk: elects a new Raft leader only once a write stalls', () => {
    const run = runPreset('stuck-disk').to(5190);
    expect(run.view.node('s3')).toMatchObject({ diskStuck: true, writingUntilUs: null });
    run.to(6000);
    expect(run.view.node('s3').writingUntilUs).toBe(Infinity);
    expect(run.establishedLeaders()).toHaveLength(1);
    run.to(12_000);
    expect(run.roles('s3').at(-1)?.[1]).toBe('storeFollower');
    expect(run.establishedLeaders()[1]?.[0]).toBe('n2');
    expect(run.establishedLeaders()[1]?.[2]).toBeGreaterThan(5200 + 1000);
  });

  it('shows split brain only in the presets that describe it', () => {
    const two = getAlgorithmPresets(algorithm).flatMap(({ id }) =>
      countMaxConcurrentLeaders(runPreset(id).to(14_000)) > 1 ? [id] : [],
    );
    expect(two).toEqual(['pause', 'cut-off', 'just-too-late', 'fenced', 'drift', 'key-pause']);
  });

  it('cut-off: overlaps the old and new leaders for less than a second', () => {
    const run = runPreset('cut-off').to(11_000);
    const next = run.establishedLeaders()[1]?.[2] ?? 0;
    const [stopped = 0] = run.roles('n1').findLast(([, role]) => role === 'outside') ?? [];
    expect(stopped - next).toBeGreaterThan(0);
    expect(stopped - next).toBeLessThan(1000);
  });

  it('mid-queue: notifies at most one candidate, which keeps waiting under the same leader', () => {
    const run = runPreset('mid-queue').to(12_000);
    expect(run.establishedLeaders()).toHaveLength(1);
    const woken = run.delivered('Deleted');
    expect(woken.length).toBeLessThanOrEqual(1);
    for (const [, node] of woken) expect(run.client(node).role).toBe('waiting');
  });

  it('store-cut: makes the Raft leader step down, then the leader after a TTL without replies', () => {
    const run = runPreset('store-cut').to(20_000);
    const [first] = run.establishedLeaders();
    const left = run.roles(first?.[0] ?? '').findLast(([, role]) => role === 'outside');
    expect(left).toBeDefined();
    const expiredMs = run.applied('SE6')[0] ?? 0;
    expect(expiredMs).toBeGreaterThan(6000);
    expect(expiredMs).toBeLessThan(10_000);
    expect(run.applied('raft:CQ2')[0]).toBeLessThan(expiredMs);
    expect(run.establishedLeaders().at(-1)?.[2]).toBeGreaterThan(12_000);
  });

  it('proclaim: delivers the new value to every session', () => {
    const run = runPreset('proclaim').to(7000);
    for (const node of ['n2', 'n3']) {
      expect(run.client(node).observed?.value).toBe('another word');
    }
    expect(run.establishedLeaders()).toHaveLength(1);
  });

  it('stale-store: overwrites the stale Raft leader’s uncommitted entries', () => {
    const run = runPreset('stale-store').to(12_000);
    expect(run.applied('raft:AE5').length).toBeGreaterThan(0);
    expect(run.establishedLeaders().at(-1)?.[2]).toBeGreaterThan(5900);
  });

  it('just-too-late: defers the keep-alive and then rejects it', () => {
    const run = runPreset('just-too-late').to(9000);
    expect(run.applied('LK2')).toHaveLength(1);
    expect(run.establishedLeaders()).toHaveLength(2);
  });

  it('fenced: stops the stale leader only when its write is rejected', () => {
    const run = runPreset('fenced').to(9499);
    expect(getSelfBelievedLeaders(run)).toEqual(['n1', 'n2']);
    run.to(11_000);
    expect(run.applied('PR3')).toHaveLength(1);
    expect(getSelfBelievedLeaders(run)).toEqual(['n2']);
  });

  it('drift: lets a candidate without a key lead alongside the real leader', () => {
    const run = runPreset('drift').to(9000);
    expect(getSelfBelievedLeaders(run)).toEqual(['n2', 'n3']);
    expect(run.establishedLeaders().map(([node]) => node)).toEqual(['n1', 'n3']);
  });

  it('own-key: keeps a candidate from leading once it finds its key is gone', () => {
    const run = runPreset('own-key').to(9000);
    expect(getSelfBelievedLeaders(run)).toEqual(['n3']);
    expect(run.applied('EL5', 'n2')).toHaveLength(1);
  });

  it('split-vote: grants no lease until a Raft leader is elected', () => {
    const run = runPreset('split-vote').to(7000);
    expect(run.applied('raft:RVR4').length).toBeGreaterThan(0);
    const elected = run.applied('SV2')[0] ?? Infinity;
    expect(run.applied('SE2')[0]).toBeGreaterThan(elected);
  });

  it('left-behind: rejects the previously partitioned server’s stale term', () => {
    const run = runPreset('left-behind').to(5000);
    expect(run.applied('raft:RV1')).toEqual([3910, 3910]);
  });

  it('written-before: grants n3’s lease once an entry of the new term commits', () => {
    const run = runPreset('written-before').to(10_000);
    const [waits = 0] = run.applied('raft:C2');
    expect(waits).toBeGreaterThan(4300);
    expect(run.delivered('LeaseGrantReply', waits).map(([, to]) => to)).toContain('n3');
  });

  it('all-restart: restores the database from the log', () => {
    const run = runPreset('all-restart').to(9900);
    const best = ['s1', 's2', 's3'].map((id) => run.store(id).database.lastLease);
    expect(Math.max(...best)).toBeGreaterThanOrEqual(3);
    expect(run.applied('SV2').length).toBeGreaterThan(1);
  });

  it('pre-vote: rejects the returning server and keeps the Raft leader', () => {
    const run = runPreset('pre-vote').to(7500);
    expect(run.applied('raft:PVR4').length).toBeGreaterThan(0);
    expect(run.applied('SV3').filter((ms) => ms > 3500)).toEqual([]);
  });
});

it.each(['88', '128'])(
  'a keep-alive that arrives before the log is replayed costs no lease (seed %s)',
  (seed) => {
    const node = ['s1', 's2', 's3'];
    const run = runEtcdScenarioDocument({
      v: 2,
      algorithm: 'etcd',
      nodes: 2,
      seed,
      params: { replicas: 3, ttlMs: 30_000, careful: true },
      commands: [
        { atMs: 10_000, do: 'crash', node },
        { atMs: 13_000, do: 'restart', node },
      ],
    }).to(25_000);
    expect(run.applied('LK1')).toEqual([]);
    expect(run.establishedLeaders()).toHaveLength(1);
    expect(getSelfBelievedLeaders(run)).toHaveLength(1);
  },
);
