/**
 * Tests that the client behaves like the Go library of etcd 3.5 and later: retries, session expiry,
 * and which clients become the leader.
 */
import { describe, expect, it } from 'vitest';
import type { Command } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';
import { countMaxConcurrentLeaders } from '../../shared/testing/serviceTestRun';
import { algorithm } from '../index';
import { runScenario } from './runScenario';
import type { EtcdTestRun } from './runScenario';
import { listSeeds } from '../../../lib/testing/testDepth';

type Params = NonNullable<Scenario['params']>;

function createRun(
  commands: readonly Command[],
  paramOverrides: Params = {},
  overrides: Partial<Scenario> = {},
): EtcdTestRun {
  return runScenario({
    v: 2,
    algorithm: 'etcd',
    nodes: 3,
    seed: '7',
    network: { delayMs: 10 },
    commands,
    params: { replicas: 3, ...paramOverrides },
    ...overrides,
  });
}

const getSelfBelievedLeaders = (run: EtcdTestRun): readonly string[] =>
  run.view.candidates.filter((id) => run.view.node(id).up && run.client(id).role === 'leader');

/**
 * Returns the time in milliseconds and the recipient of each message of this type that a client
 * sent.
 */
function getSends(
  run: EtcdTestRun,
  node: string,
  type: string,
): readonly (readonly [number, string])[] {
  return run.steps.flatMap((step) =>
    step.node === node
      ? step.effects.flatMap((effect) =>
          effect.do === 'send' && effect.message.type === type
            ? [[step.event.us / 1000, effect.to] as const]
            : [],
        )
      : [],
  );
}

describe('a server crash', () => {
  it('moves the keep-alive to the next server 500 ms later after a power loss, keeping all sessions', () => {
    const run = createRun([{ atMs: 10_000, do: 'crash', node: 'store-leader', how: 'power' }]).to(
      90_000,
    );
    const dead = run.facts.find((fact) => fact.fact === 'crashed');
    const asked = getSends(run, 'n1', 'LeaseKeepAlive').filter(([ms]) => ms > 10_000);
    const [first, second] = asked;
    expect(first?.[1]).toBe(dead?.node);
    expect(second?.[0]).toBe((first?.[0] ?? 0) + 500);
    expect(second?.[1]).not.toBe(dead?.node);
    for (const rule of ['DO1', 'DO2', 'DO3']) expect(run.applied(rule)).toEqual([]);
  });

  it('moves the watch to the next server within 100 ms after a process crash', () => {
    const run = createRun([
      { atMs: 10_000, do: 'crash', node: 'store-leader' },
      { atMs: 13_000, do: 'act', node: 'leader', action: 'resign' },
    ]).to(20_000);
    const [watch] = getSends(run, 'n2', 'Watch').filter(([ms]) => ms > 10_000);
    expect(watch?.[0]).toBe(10_010);
    expect(run.view.node(watch?.[1] ?? '').up).toBe(true);
    // The failover completes long before the next keep-alive is due.
    expect(run.establishedLeaders().at(-1)?.[0]).toBe('n2');
    expect(run.establishedLeaders().at(-1)?.[2]).toBeLessThan(13_000 + 1500);
  });

  it('does not delay a later leader failover beyond one lease TTL', () => {
    const run = createRun(
      [
        { atMs: 10_000, do: 'crash', node: 'store-leader', how: 'power' },
        { atMs: 40_000, do: 'crash', node: 'leader' },
      ],
      { ttlMs: 15_000 },
    ).to(60_000);
    expect(run.establishedLeaders().at(-1)?.[0]).toBe('n2');
    expect(run.establishedLeaders().at(-1)?.[2]).toBeLessThan(40_000 + 15_000 + 600);
  });
});

describe('client-side lease expiry', () => {
  it('counts from the last reply and is checked once a second', () => {
    const cut: Command = { atMs: 5000, do: 'partition', groups: [['leader'], ['rest']] };
    for (const seed of listSeeds(10)) {
      const scenario = { seed: `${seed}`, network: { delayMs: [5, 15] as [number, number] } };
      const run = createRun([cut], { replicas: 1, ttlMs: 3000, careful: true }, scenario).to(
        12_000,
      );
      const [expiredMs = 0] = run.applied('SE6');
      const [leader] = run.establishedLeaders()[0] ?? [];
      const answers = run.delivered('LeaseKeepAliveReply').filter(([, to]) => to === leader);
      const lateMs = expiredMs - ((answers.at(-1)?.[0] ?? 0) + 3000);
      expect(lateMs, `seed ${seed}`).toBeGreaterThan(0);
      expect(lateMs, `seed ${seed}`).toBeLessThanOrEqual(1000);
    }
  });
});

describe('an application that does not watch session.Done()', () => {
  /** The cluster has no quorum for longer than a lease TTL, then recovers. */
  const outage: readonly Command[] = [
    { atMs: 5000, do: 'crash', node: ['s1', 's2'] },
    { atMs: 12_000, do: 'restart', node: ['s1', 's2'] },
  ];

  it('ends up with every candidate as leader (etcd-io/etcd#11007)', () => {
    const run = createRun(outage, { ttlMs: 3000 }).to(60_000);
    expect(getSelfBelievedLeaders(run)).toEqual(['n1', 'n2', 'n3']);
    expect(run.view.leaderships).toEqual([]);
  });

  it('has a single leader once careful is on', () => {
    const run = createRun(outage, { ttlMs: 3000, careful: true }).to(60_000);
    expect(countMaxConcurrentLeaders(run)).toBe(1);
    expect(getSelfBelievedLeaders(run)).toHaveLength(1);
    expect(run.view.leaderships).toHaveLength(1);
  });

  it('never starts leading without a key once checkKey is on', () => {
    const run = createRun(outage, { ttlMs: 3000, checkKey: true }).to(60_000);
    expect(run.applied('EL5')).toHaveLength(2);
    expect(run.view.leaderships).toHaveLength(1);
    // The old leader never checks its key again.
    expect(getSelfBelievedLeaders(run)).toContain('n1');
  });
});

describe('a clock jump', () => {
  const ahead: Command = { atMs: 5000, do: 'clock', node: 's1', jumpMs: 60_000 };
  const paramOverrides = { replicas: 1, ttlMs: 10_000 };

  it('expires no lease by default', () => {
    const run = createRun([ahead], paramOverrides).to(20_000);
    expect(run.applied('LE1')).toEqual([]);
    expect(run.establishedLeaders()).toHaveLength(1);
  });

  it('expires all leases at once if the server uses the wall clock', () => {
    const run = createRun([ahead], { ...paramOverrides, wallClock: true }).to(20_000);
    expect(run.applied('LE1')[0]).toBeLessThan(5600);
    expect(run.store('s1').database.leases).toEqual([]);
  });
});

it('enables PreVote by default, as etcd does since 3.5.0', () => {
  const defaults = Object.fromEntries(
    algorithm.params.map(({ name, default: value }) => [name, value]),
  );
  expect(algorithm.resolveParams(defaults)).toMatchObject({
    preVote: true,
    checkQuorum: true,
    careful: false,
    checkKey: false,
    wallClock: false,
  });
});
