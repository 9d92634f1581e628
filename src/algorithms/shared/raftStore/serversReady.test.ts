/** Tests that the stores on Raft can begin a run with their Raft leader elected. */
import { describe, expect, it } from 'vitest';
import { algorithm as consul } from '../../consul/index';
import { algorithm as etcd } from '../../etcd/index';
import { ServiceTestRun, parseScenarioOrThrow } from '../testing/serviceTestRun';

describe.each([etcd, consul])('$id with serversReady', (algorithm) => {
  const start = (replicas: number, more: object = {}): ServiceTestRun => {
    const params = { serversReady: true, replicas };
    const document = { v: 2, algorithm: algorithm.id, nodes: 3, params, ...more };
    return new ServiceTestRun(parseScenarioOrThrow(document, algorithm), algorithm);
  };

  it.each([1, 3, 5])('turns no client away on %i servers', (replicas) => {
    const run = start(replicas).to(500);
    expect(run.establishedLeaders()).toHaveLength(1);
    expect(run.counts()).not.toHaveProperty('NotLeader');
    expect(run.applied('raft:E1')).toEqual([]);
  });

  it('keeps the first term on the disk of a server that crashes before it starts', () => {
    const commands = [
      { atMs: 0, do: 'crash', node: 's1' },
      { atMs: 1, do: 'restart', node: 's1' },
    ];
    const run = start(3, { commands, disk: { writeMs: 5 } }).to(2);
    expect(run.view.part('s1', 'raft')).toMatchObject({
      role: 'follower',
      stable: { currentTerm: 1, votedFor: 's1' },
    });
    expect(run.to(40_000).establishedLeaders()).toHaveLength(1);
  });

  it('rejects initial terms', () => {
    expect(() => start(3, { initial: { terms: { s1: 4 } } })).toThrow('serversReady');
  });
});
