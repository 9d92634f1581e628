/**
 * What the Go library really does for a program, and what it leaves to it: retries, the end of a session, and
 * who is told that it leads. By etcd 3.5 and later.
 */
import { describe, expect, it } from 'vitest';
import type { Command, Scenario } from '../../../scenario/types';
import { leadersAtOnce } from '../../shared/testing/playing';
import { params, resolveParams } from '../protocol/params';
import { playScenario } from './runs';
import type { Played } from './runs';

type Params = NonNullable<Scenario['params']>;

function play(
  commands: readonly Command[],
  given: Params = {},
  more: Partial<Scenario> = {},
): Played {
  return playScenario({
    v: 2,
    algorithm: 'etcd',
    nodes: 3,
    seed: '7',
    network: { delayMs: 10 },
    commands,
    params: { replicas: 3, ...given },
    ...more,
  });
}

const leaders = (run: Played): readonly string[] =>
  run.view.candidates.filter((id) => run.view.node(id).up && run.client(id).role === 'leader');

/** When a client sent messages of a type, ms, and to whom. */
function sent(run: Played, node: string, type: string): readonly (readonly [number, string])[] {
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

describe('a replica dies', () => {
  it('as a machine: the keep-alive goes to the next replica 500 ms later, and no session is lost', () => {
    const run = play([{ atMs: 10_000, do: 'crash', node: 'store-leader', how: 'power' }]).to(
      90_000,
    );
    const dead = run.facts.find((fact) => fact.fact === 'crashed');
    const asked = sent(run, 'n1', 'LeaseKeepAlive').filter(([ms]) => ms > 10_000);
    const [first, second] = asked;
    expect(first?.[1]).toBe(dead?.node);
    expect(second?.[0]).toBe((first?.[0] ?? 0) + 500);
    expect(second?.[1]).not.toBe(dead?.node);
    for (const rule of ['DO1', 'DO2', 'DO3']) expect(run.applied(rule)).toEqual([]);
  });

  it('as a process: who waits hears of it, and watches at the next replica within 100 ms', () => {
    const run = play([
      { atMs: 10_000, do: 'crash', node: 'store-leader' },
      { atMs: 13_000, do: 'act', node: 'leader', action: 'resign' },
    ]).to(20_000);
    const [watch] = sent(run, 'n2', 'Watch').filter(([ms]) => ms > 10_000);
    expect(watch?.[0]).toBe(10_010);
    expect(run.view.node(watch?.[1] ?? '').up).toBe(true);
    // Long before the next keep-alive is due.
    expect(run.seated().at(-1)?.[0]).toBe('n2');
    expect(run.seated().at(-1)?.[2]).toBeLessThan(13_000 + 1500);
  });

  it('and then the leader: the next one leads when its lease has run out, not a lease later', () => {
    const run = play(
      [
        { atMs: 10_000, do: 'crash', node: 'store-leader', how: 'power' },
        { atMs: 40_000, do: 'crash', node: 'leader' },
      ],
      { ttlMs: 15_000 },
    ).to(60_000);
    expect(run.seated().at(-1)?.[0]).toBe('n2');
    expect(run.seated().at(-1)?.[2]).toBeLessThan(40_000 + 15_000 + 600);
  });
});

describe('the end of a lease, as the library counts it', () => {
  it('counts from when the answer came, and is looked at once a second', () => {
    const cut: Command = { atMs: 5000, do: 'partition', groups: [['leader'], ['rest']] };
    for (let seed = 1; seed <= 10; seed++) {
      const scenario = { seed: `${seed}`, network: { delayMs: [5, 15] as [number, number] } };
      const run = play([cut], { replicas: 1, ttlMs: 3000, careful: true }, scenario).to(12_000);
      const [over = 0] = run.applied('SE6');
      const [leader] = run.seated()[0] ?? [];
      const answers = run.delivered('LeaseKeepAliveReply').filter(([, to]) => to === leader);
      const lateMs = over - ((answers.at(-1)?.[0] ?? 0) + 3000);
      expect(lateMs, `seed ${seed}`).toBeGreaterThan(0);
      expect(lateMs, `seed ${seed}`).toBeLessThanOrEqual(1000);
    }
  });
});

describe('a program that does not watch session.Done()', () => {
  /** Nothing can be renewed for longer than a lease; then the store is whole again. */
  const outage: readonly Command[] = [
    { atMs: 5000, do: 'crash', node: ['s1', 's2'] },
    { atMs: 12_000, do: 'restart', node: ['s1', 's2'] },
  ];

  it('is told that it leads, and so is everybody else (etcd-io/etcd#11007)', () => {
    const run = play(outage, { ttlMs: 3000 }).to(60_000);
    expect(leaders(run)).toEqual(['n1', 'n2', 'n3']);
    expect(run.view.seats).toEqual([]);
  });

  it('as one that does watch it, there is one leader', () => {
    const run = play(outage, { ttlMs: 3000, careful: true }).to(60_000);
    expect(leadersAtOnce(run)).toBe(1);
    expect(leaders(run)).toHaveLength(1);
    expect(run.view.seats).toHaveLength(1);
  });

  it('as one that looks at its own key, nobody leads without one', () => {
    const run = play(outage, { ttlMs: 3000, checkKey: true }).to(60_000);
    expect(run.applied('EL5')).toHaveLength(2);
    expect(run.view.seats).toHaveLength(1);
    // The old leader never asks again.
    expect(leaders(run)).toContain('n1');
  });
});

describe('clocks', () => {
  const ahead: Command = { atMs: 5000, do: 'clock', node: 's1', jumpMs: 60_000 };
  const given = { replicas: 1, ttlMs: 10_000 };

  it('that are set end no lease', () => {
    const run = play([ahead], given).to(20_000);
    expect(run.applied('LE1')).toEqual([]);
    expect(run.seated()).toHaveLength(1);
  });

  it('that are set end all leases at once, if the store reads the wall clock', () => {
    const run = play([ahead], { ...given, wallClock: true }).to(20_000);
    expect(run.applied('LE1')[0]).toBeLessThan(5600);
    expect(run.store('s1').database.leases).toEqual([]);
  });
});

it('PreVote is on, as since etcd 3.5.0', () => {
  const usual = Object.fromEntries(params.map(({ name, default: value }) => [name, value]));
  expect(resolveParams(usual)).toMatchObject({
    preVote: true,
    checkQuorum: true,
    careful: false,
    checkKey: false,
    wallClock: false,
  });
});
