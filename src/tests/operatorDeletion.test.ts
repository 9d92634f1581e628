/** An operator deletes the leader's record in each coordination service. */
import { beforeAll, describe, expect, it } from 'vitest';
import { algorithm as consul } from '../algorithms/consul/index';
import { algorithm as etcd } from '../algorithms/etcd/index';
import { algorithm as kubernetes } from '../algorithms/kubernetes/index';
import { ServiceTestRun, parseScenarioOrThrow } from '../algorithms/shared/testing/serviceTestRun';
import { algorithm as zookeeper } from '../algorithms/zookeeper/index';
import type { Algorithm, Command, ScenarioParams } from '../engine/protocol';
import { getLoadedProperties, loadProperties } from '../properties/registry';
import { runToEnd } from '../session/runToEnd';

beforeAll(() =>
  Promise.all([etcd, consul, kubernetes, zookeeper].map(({ id }) => loadProperties(id))),
);

const deleteOn = (node: string, atMs = 800): Command => ({
  atMs,
  do: 'act',
  node,
  action: 'delete',
});

function play(
  algorithm: Algorithm,
  params: ScenarioParams,
  commands: readonly Command[],
  more = {},
) {
  const document = {
    v: 2,
    algorithm: algorithm.id,
    nodes: 3,
    network: { delayMs: 5 },
    untilMs: 6000,
  };
  const scenario = parseScenarioOrThrow({ ...document, params, commands, ...more }, algorithm);
  const run = new ServiceTestRun(scenario, algorithm).to(scenario.untilMs!);
  const { candidates, node } = run.view;
  const findings = runToEnd(scenario, algorithm, getLoadedProperties).findings();
  return {
    run,
    findings,
    believers: candidates.filter((id) => node(id).up && node(id).belief.leader === id),
    refusals: run.facts.flatMap((fact) => (fact.fact === 'refused' ? [fact.why] : [])),
    violations: findings.flatMap(({ id, verdict, unmet }) =>
      verdict === 'holds' ? [] : [`${id} ${verdict}: ${unmet}`],
    ),
  };
}

const READY = { serversReady: true, careful: true };

describe.each<[string, Algorithm, ScenarioParams, string]>([
  [
    'etcd, single key',
    etcd,
    { variant: 'single-key', ttlMs: 3000 },
    'K7 lesson: an operator deleted the leader’s key',
  ],
  ['etcd, queue', etcd, { ttlMs: 3000 }, 'K7 lesson: an operator deleted the leader’s key'],
  ['ZooKeeper', zookeeper, {}, 'Z8 lesson: an operator deleted the leader’s znode'],
])('%s', (_name, algorithm, own, splitBrain) => {
  const params = { ...READY, ...own };

  it.each([
    [1, 's1'],
    [3, 's1'],
    [3, 's3'],
  ])('a watcher takes over, and the holder leads on: %i servers, on %s', (replicas, server) => {
    const { run, believers, violations } = play(algorithm, { ...params, replicas }, [
      deleteOn(server),
    ]);
    const [first, second, ...later] = run.establishedLeaders();
    expect(second![2]).toBeLessThan(850);
    expect(later).toEqual([]);
    expect(believers).toEqual([first![0], second![0]].toSorted());
    expect(violations).toEqual([splitBrain]);
  });

  it('replaces a crashed holder at once, without a violation', () => {
    const { run, violations } = play(algorithm, params, [
      { atMs: 790, do: 'crash', node: 'leader' },
      deleteOn('s1'),
    ]);
    expect(run.establishedLeaders()[1]![2]).toBeLessThan(850);
    expect(violations).toEqual([]);
  });

  it('does not blame the service if the only candidate never campaigns again', () => {
    const { run, findings, violations } = play(algorithm, params, [deleteOn('s1')], {
      nodes: 1,
      untilMs: 120_000,
    });
    expect(run.view.leaderships).toEqual([]);
    expect(violations).toEqual([]);
    expect(JSON.stringify(findings)).toContain('still believes it is the leader');
  });
});

it('ZooKeeper: the old leader steps down when it reconnects and reads the queue', () => {
  const { believers, violations } = play(zookeeper, {}, [
    deleteOn('s1'),
    { atMs: 1500, do: 'crash', node: 's1' },
    { atMs: 1520, do: 'restart', node: 's1' },
  ]);
  expect(believers).toHaveLength(1);
  expect(violations).toEqual(['Z8 lesson: an operator deleted the leader’s znode']);
});

it.each(['s1', 's2'])(
  'Consul: the holder steps down, and there is no lock-delay: on %s',
  (server) => {
    const { run, believers, violations } = play(consul, { ...READY, replicas: 3 }, [
      { atMs: 700, do: 'set', link: { from: 'n1', to: 's1', oneWay: true, delayMs: 20 } },
      deleteOn(server),
    ]);
    expect(run.applied('LK6', 'n1')).toHaveLength(1);
    expect(run.establishedLeaders().map(([id, token]) => [id, token])).toEqual([
      ['n1', 1],
      ['n2', 1],
    ]);
    expect(run.establishedLeaders()[1]![2]).toBeLessThan(850);
    expect(believers).toEqual(['n2']);
    expect(violations).toEqual([
      'K4 lesson: an operator deleted the key, so its LockIndex started again',
    ]);
  },
);

it('Kubernetes: another candidate creates the Lease, and the holder leads until its deadline', () => {
  const { run, believers, violations } = play(
    kubernetes,
    {},
    [{ atMs: 700, do: 'cut', from: 'leader', to: 's1' }, deleteOn('s1')],
    { untilMs: 14_000 },
  );
  const [first, second] = run.establishedLeaders();
  expect(second![2]).toBeLessThan(5000);
  expect(run.applied('RD1', first![0])).toEqual([12_010]);
  expect(believers).toEqual([second![0]]);
  expect(violations).toEqual([
    'K4 lesson: an operator deleted the Lease object',
    'K7 lesson: an operator deleted the Lease object',
  ]);
});

describe('a deletion that cannot happen', () => {
  const NO_CANDIDATES: Command = { atMs: 0, do: 'crash', node: ['n1', 'n2', 'n3'] };

  it.each([etcd, consul, kubernetes, zookeeper])(
    'is refused without a record: $id',
    (algorithm) => {
      const params = algorithm === kubernetes ? {} : READY;
      const { refusals } = play(algorithm, params, [NO_CANDIDATES, deleteOn('s1')], {
        untilMs: 900,
      });
      expect(refusals).toEqual(['nothingStored']);
    },
  );

  it.each([etcd, consul, zookeeper])(
    'is refused before the servers have a leader: $id',
    (algorithm) => {
      const { refusals } = play(algorithm, { replicas: 3 }, [deleteOn('s2', 1)], { untilMs: 10 });
      expect(refusals).toEqual(['noServerLeads']);
    },
  );

  it('excuses no violation', () => {
    const { violations } = play(etcd, { ttlMs: 2000 }, [
      deleteOn('s1', 1),
      { atMs: 2500, do: 'pause', node: 'leader', forMs: 3400 },
    ]);
    expect(violations.join()).toMatch(/^K7 lesson: n1 was paused/);
  });
});
