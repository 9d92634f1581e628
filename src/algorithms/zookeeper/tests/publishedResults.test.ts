/**
 * Checks the recipe and ZooKeeper's session handling against published results and test cases,
 * identified by their IDs.
 */
import { describe, expect, it } from 'vitest';
import type { Command, NodeId } from '../../../engine/protocol';
import { resolveTestParams as paramsOf } from '../../../engine/testing/clusterDriver';
import type { Scenario } from '../../../scenario/types';
import { algorithm } from '../index';
import { negotiateSessionTimeout } from '../protocol/params';
import { computeSessionExpiry } from '../protocol/sessionTracker';
import { startScenarioRun } from './runScenario';
import type { TestRun } from './runScenario';
import type { Params } from '../protocol/types';

type ScenarioParams = NonNullable<Scenario['params']>;

const resolveTestParams = (given: ScenarioParams): Params => paramsOf(algorithm, given) as Params;

function startRun(
  nodes: number,
  commands: readonly Command[],
  params: ScenarioParams = {},
): TestRun {
  const network = { delayMs: 10 } as const;
  return startScenarioRun({
    v: 2,
    algorithm: 'zookeeper',
    nodes,
    seed: '3',
    network,
    params,
    commands,
  });
}

/** Returns the znode owners on s1 in sequence number order. */
function getQueueOwners(played: TestRun): readonly NodeId[] {
  return played.server('s1').tree.nodes.map(({ owner }) => owner);
}

function getLeaders({ facts }: TestRun): readonly NodeId[] {
  return facts.flatMap((fact) => (fact.fact === 'seated' ? [fact.node] : []));
}

const countSent = (played: TestRun, type: string): number => played.counts()[type] ?? 0;

/**
 * Runs once to learn the queue order, then starts a run with commands that depend on that order.
 */
function startRunWithQueueOrder(
  nodes: number,
  createCommands: (order: readonly NodeId[]) => readonly Command[],
  params: ScenarioParams = {},
): readonly [played: TestRun, order: readonly NodeId[]] {
  const order = getQueueOwners(startRun(nodes, [], params).to(900));
  return [startRun(nodes, createCommands(order), params), order];
}

/**
 * Crashes the candidates in queue order, leaving enough time for each successor to become the
 * leader.
 */
function crashInQueueOrder(order: readonly NodeId[]): readonly Command[] {
  return order.map((node, place) => ({ atMs: 1000 + 2000 * place, do: 'crash', node }));
}

describe('sessions', () => {
  it('O-L5: clamps the session timeout to between 2 and 20 ticks', () => {
    expect(negotiateSessionTimeout(1, 2_000_000)).toBe(4_000_000);
    expect(negotiateSessionTimeout(10_000_000, 2_000_000)).toBe(10_000_000);
    expect(negotiateSessionTimeout(60_000_000, 2_000_000)).toBe(40_000_000);
  });

  it.each([
    [1500, 8000],
    [2000, 10_000],
    [1999, 8000],
    [0, 8000],
  ])(
    'O-L6: with a 6 s timeout and 2 s ticks, a session last active at %i ms expires at %i ms',
    (atMs, expiresMs) => {
      const params = resolveTestParams({ sessionTimeoutMs: 6000, tickMs: 2000 });
      expect(computeSessionExpiry(atMs * 1000, 0, params)).toBe(expiresMs * 1000);
    },
  );

  it('O-L6: a crashed candidate’s session expires after its timeout and at most one tick later', () => {
    for (const seed of ['1', '2', '3', '4', '5']) {
      const played = startScenarioRun({
        v: 2,
        algorithm: 'zookeeper',
        nodes: 1,
        seed,
        commands: [{ atMs: [1000, 1400], do: 'crash', node: 'n1' }],
      }).to(4000);
      const heardMs = played.steps
        .filter(({ node, from, message, event }) => {
          const isHeard = event.kind === 'deliver' && message?.type !== 'Gone';
          return node === 's1' && from === 'n1' && isHeard;
        })
        .map(({ event }) => event.us / 1000)
        .at(-1);
      const [closed = 0] = played.applied('EX1');
      expect(closed - (heardMs ?? 0)).toBeGreaterThan(600);
      expect(closed - (heardMs ?? 0)).toBeLessThanOrEqual(800);
    }
  });

  it('O-L7: a client pings after one third of the session timeout and disconnects after two thirds', () => {
    const params = resolveTestParams({ sessionTimeoutMs: 6000, tickMs: 2000 });
    expect([params.silenceUs, params.idleUs]).toEqual([4_000_000, 2_000_000]);
    const played = startRun(1, [{ atMs: 1000, do: 'crash', node: 's1', how: 'power' }], {
      sessionTimeoutMs: 6000,
      tickMs: 2000,
    });
    played.to(9000);
    const heard = played.steps.filter(
      ({ node, from, event }) => node === 'n1' && from === 's1' && event.kind === 'deliver',
    );
    expect(played.applied('CC5')[0]).toBe((heard.at(-1)?.event.us ?? 0) / 1000 + 4000);
  });

  it('a candidate abandons its session after four thirds of the timeout without a server', () => {
    const played = startRun(1, [{ atMs: 1000, do: 'cut', from: 'n1', to: 's1' }]).to(3000);
    const heard = played.steps.filter(
      ({ node, from, event }) => node === 'n1' && from === 's1' && event.kind === 'deliver',
    );
    expect(played.applied('CC9')).toEqual([(heard.at(-1)?.event.us ?? 0) / 1000 + 800]);
    expect(played.client('n1')).toMatchObject({ session: null, node: null, leads: false });
  });

  it('a client pings at least every 10 s, however long its session timeout is', () => {
    const { idleUs } = resolveTestParams({ sessionTimeoutMs: 40_000, tickMs: 2000 });
    expect(idleUs).toBe(10_000_000);
  });

  it('a client notices a server crash after one message delay and connects to the next server', () => {
    const server = startRun(6, [], { replicas: 3 }).to(1500).client('n1').server;
    const commands = [{ atMs: 1500, do: 'crash', node: server }] as const;
    const played = startRun(6, commands, { replicas: 3 }).to(1500);
    const clients = played.view.candidates.filter((id) => played.client(id).server === server);
    expect(clients).toContain('n1');
    played.to(1510);
    for (const id of clients) expect(played.client(id).link).toBe('apart');
    played.to(1610);
    for (const id of clients) expect(played.client(id).server).not.toBe(server);
  });

  it.each([false, true])(
    'a clock jump expires live sessions only with wallClock on (wallClock %s)',
    (wallClock) => {
      const commands = [{ atMs: 1500, do: 'clock', node: 's1', jumpMs: 60_000 }] as const;
      const played = startRun(3, commands, { wallClock }).to(1700);
      expect(played.applied('EX1')).toHaveLength(wallClock ? 1 : 0);
    },
  );

  it('Z7: the successor takes over within the timeout, one tick and one notification', () => {
    const [played, order] = startRunWithQueueOrder(5, ([first = '']) => [
      { atMs: 1000, do: 'crash', node: first },
    ]);
    played.to(3000);
    const at = played.facts.find((fact) => fact.fact === 'seated' && fact.node === order[1]);
    // Besides session expiry, the bound allows for a last ping in flight and three message delays:
    // the watch notification, the read and its reply.
    expect((at?.us ?? Infinity) / 1000).toBeLessThan(1000 + 10 + 600 + 200 + 3 * 10 + 1);
  });
});

describe('the queue', () => {
  it.each([
    ['successor', 10, 9],
    ['herd', 10, 45],
  ])(
    'O-L9: in the %s variant, %i successive crashes cause %i notifications and queue reads',
    (variant, n, expected) => {
      const [played] = startRunWithQueueOrder(n, crashInQueueOrder, { variant });
      played.to(1000 + 2000 * n);
      expect(countSent(played, 'NodeDeleted')).toBe(expected);
      expect(played.applied('EL4')).toHaveLength(expected);
    },
  );

  it('O-L9: a leader crash among ten candidates notifies one, or nine in the herd variant', () => {
    const countNotified = (variant: string): number => {
      const crashLeader = ([first = '']: readonly NodeId[]): readonly Command[] => [
        { atMs: 1000, do: 'crash', node: first },
      ];
      const [played] = startRunWithQueueOrder(10, crashLeader, { variant });
      return countSent(played.to(3000), 'NodeDeleted');
    };
    expect([countNotified('successor'), countNotified('herd')]).toEqual([1, 9]);
  });

  it('O-L10, C-Z7: a mid-queue crash notifies only the successor and keeps the leader', () => {
    const [played, order] = startRunWithQueueOrder(10, (all) => [
      { atMs: 1000, do: 'crash', node: all[2] ?? '' },
    ]);
    played.to(3000);
    expect(getLeaders(played)).toEqual([order[0]]);
    const notifications = played.steps.filter(({ message }) => message?.type === 'NodeDeleted');
    expect(notifications.map(({ node }) => node)).toEqual([order[3]]);
    expect(played.kernel.view.node(order[1] ?? '').role).toBe('queued');
    expect(played.kernel.view.node(order[3] ?? '').role).toBe('queued');
  });

  it('O-L11: candidates become the leader in sequence number order', () => {
    const [played, order] = startRunWithQueueOrder(6, crashInQueueOrder);
    played.to(1000 + 2000 * 6);
    expect(getLeaders(played)).toEqual(order);
  });

  it('C-Z10: no candidate leads while ZooKeeper is down, and one leads after it restarts', () => {
    const played = startRun(10, [
      { atMs: 1000, do: 'crash', node: 's1' },
      { atMs: 3000, do: 'restart', node: 's1' },
    ]);
    played.to(1900);
    const countLeaders = (): number =>
      played.kernel.view.candidates.filter((id) => played.client(id).leads).length;
    expect(countLeaders()).toBe(0);
    played.to(5000);
    expect(countLeaders()).toBe(1);
    expect(played.kernel.view.leaderships).toHaveLength(1);
  });

  it('C-Z11: five candidates that resign in turn each lead once per round', () => {
    const turns = Array.from({ length: 14 }, (_, index) => ({
      atMs: 1000 + 300 * index,
      do: 'act',
      node: 'leader',
      action: 'resign',
    })) as readonly Command[];
    const played = startRun(5, turns).to(1000 + 300 * 14);
    const order = getLeaders(played);
    expect(order).toHaveLength(15);
    for (const round of [0, 5, 10]) {
      expect(new Set(order.slice(round, round + 5)).size).toBe(5);
    }
  });

  it('C-Z12: a leader whose session is killed rejoins the queue without split brain', () => {
    const createCommands = ([first = '']: readonly NodeId[]): readonly Command[] => [
      { atMs: 1000, do: 'cut', from: first, to: 's1' },
      { atMs: 2500, do: 'join', from: first, to: 's1' },
      { atMs: 4000, do: 'act', node: 'leader', action: 'resign' },
    ];
    const [played, order] = startRunWithQueueOrder(2, createCommands, { careful: true });
    let most = 0;
    for (let ms = 1000; ms < 6000; ms += 5) {
      played.to(ms);
      most = Math.max(most, order.filter((id) => played.client(id).leads).length);
    }
    expect(most).toBe(1);
    expect(played.applied('CC9')).toHaveLength(1);
    expect(getLeaders(played)).toEqual([order[0], order[1], order[0]]);
  });
});
