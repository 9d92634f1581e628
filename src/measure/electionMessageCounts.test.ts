/**
 * Tests that `protocolMessages` matches the textbook counts and is available for every algorithm.
 */
import { describe, expect, it } from 'vitest';
import { loadAlgorithm, algorithmRegistry } from '../algorithms/registry';
import type { Algorithm, Command } from '../engine/protocol';
import type { Scenario } from '../scenario/types';
import { runToEnd } from '../session/runToEnd';
import { buildRunSummary } from '../session/runSummary';
import type { MessageCounts, Summary } from '../session/runSummary';

type Setup = Omit<Scenario, 'v'>;

async function listElections(setup: Setup): Promise<Summary['elections']> {
  const algorithm = (await loadAlgorithm(setup.algorithm)) as Algorithm;
  const scenario: Scenario = { v: 2, network: { delayMs: 10 }, untilMs: 3000, ...setup };
  return buildRunSummary(runToEnd(scenario, algorithm, () => [])).elections;
}

async function count(setup: Setup): Promise<readonly MessageCounts[]> {
  return (await listElections(setup)).map(({ protocolMessages }) => protocolMessages);
}

/** Creates five nodes whose leader, n5, crashes. The node `detector` notices the crash first. */
function createFailover(algorithm: string, detector: string, ...more: Command[]): Setup {
  return {
    algorithm,
    nodes: 5,
    initial: { leader: 'n5' },
    commands: [
      { atMs: 100, do: 'crash', node: 'n5' },
      { atMs: 110, do: 'timeout', node: detector },
      ...more,
    ],
  };
}

describe('ring algorithms', () => {
  it('Chang-Roberts: 2n - 1 at best and n(n + 1)/2 at worst, plus n to announce', async () => {
    expect(await count({ algorithm: 'ring', nodes: 6 })).toEqual([{ ELECTED: 6, ELECTION: 11 }]);
    const nodes = [6, 5, 4, 3, 2, 1].map((priority) => ({ id: `p${priority}`, priority }));
    expect(await count({ algorithm: 'ring', nodes })).toEqual([{ ELECTED: 6, ELECTION: 21 }]);
  });

  it('list: 2n for each initiator, although `messages` stops when all agree', async () => {
    const params = { variant: 'list', initiators: ['n1', 'n4'] };
    const [election] = await listElections({ algorithm: 'ring', nodes: 6, params });
    expect(election?.protocolMessages).toEqual({ COORDINATOR: 12, ELECTION: 12 });
    expect(election?.messages['COORDINATOR']).toBe(6);
  });

  it('counts the send to a crashed node and the resend that skips it', async () => {
    const setup = { ...createFailover('ring', 'n1'), params: { variant: 'list' } };
    expect(await count(setup)).toEqual([{ COORDINATOR: 5, ELECTION: 5 }]);
  });
});

describe('Bully', () => {
  it('takes n - 2 messages at best and n² - n - 1 at worst', async () => {
    const best = { ...createFailover('bully', 'n4'), params: { shortcut: true } };
    expect(await count(best)).toEqual([{ COORDINATOR: 3 }]);
    expect(await count(createFailover('bully', 'n1'))).toEqual([
      { COORDINATOR: 3, ELECTION: 10, OK: 6 },
    ]);
  });

  it("attributes a restarted node's announcement to the election that it causes", async () => {
    const setup = createFailover('bully', 'n4', { atMs: 500, do: 'restart', node: 'n5' });
    expect(await count(setup)).toEqual([{ COORDINATOR: 3, ELECTION: 1 }, { COORDINATOR: 4 }]);
  });

  it('Garcia-Molina: n - 2 calls of each kind, without the failure detection', async () => {
    const commands: Command[] = [{ atMs: 100, do: 'crash', node: 'n5' }];
    const setup = { ...createFailover('bully', 'n4'), params: { variant: 'garcia-molina' } };
    const calls = { Halt: 3, NewCoordinator: 3, Ready: 3 };
    const replies = { HaltReply: 3, NewCoordinatorReply: 3, ReadyReply: 3 };
    // Each of the four nodes first asks the crashed leader, which is not counted, and then the next
    // higher node.
    expect(await count({ ...setup, commands })).toEqual([
      { AreYouThere: 4, AreYouThereReply: 3, ...calls, ...replies },
    ]);
  });
});

it('Raft: counts the votes that are sent after the majority, and no heartbeats', async () => {
  const network = { delayMs: 10, links: { 'n1>n2': { delayMs: 60 } } };
  const setup = { ...createFailover('raft', 'n1'), network, disk: { writeMs: 2 } };
  expect(await count(setup)).toEqual([{ RequestVote: 4, RequestVoteReply: 3 }]);
});

it.each([1, 3])(
  'Consul with %i servers: counts the replies that report an expired lock',
  async (replicas) => {
    const commands: Command[] = [{ atMs: 10_000, do: 'crash', node: 'leader' }];
    const counts = await count({
      algorithm: 'consul',
      nodes: 3,
      params: { replicas },
      commands,
      untilMs: 60_000,
    });
    expect(counts[1]).toEqual({ Acquire: 8, AcquireReply: 8, QueryReply: 2 });
  },
);

it('Raft: ignores the later pre-votes of an isolated node, and the order of simultaneous cuts', async () => {
  const cuts: Command[] = [
    { atMs: 100, do: 'cut', from: 'n5', to: ['n1', 'n2', 'n3', 'n4'] },
    { atMs: 100, do: 'cut', from: 'n1', to: ['n2', 'n3', 'n4'] },
  ];
  const setup = {
    algorithm: 'raft',
    nodes: 5,
    initial: { leader: 'n1' },
    params: { preVote: true },
  };
  const elections = await listElections({ ...setup, commands: cuts, untilMs: 1500 });
  expect(elections).toMatchObject([{ winner: expect.stringMatching(/n[234]/) }]);
  expect(await listElections({ ...setup, commands: cuts.toReversed() })).toEqual(elections);
  const later = await listElections({ ...setup, commands: [cuts[0]!, { ...cuts[1]!, atMs: 900 }] });
  expect(later).toMatchObject([{ startMs: 100, winner: expect.stringMatching(/n[234]/) }]);
});

it('Raft: attributes each TimeoutNow to the election that it starts', async () => {
  const commands: Command[] = [
    { atMs: 500, do: 'act', node: 'n1', action: 'transfer', args: { to: 'n2' } },
    { atMs: 1500, do: 'act', node: 'n2', action: 'transfer', args: { to: 'n3' } },
  ];
  const transfer = { RequestVote: 2, RequestVoteReply: 2, TimeoutNow: 1 };
  const setup = { algorithm: 'raft', nodes: 3, initial: { leader: 'n1' }, commands };
  expect(await count(setup)).toEqual([transfer, transfer]);
});

describe.each(algorithmRegistry.map(({ id }) => id))('%s', (id) => {
  it('counts election messages, and adds none while the leader is stable', async () => {
    const { variantNames } = (await loadAlgorithm(id)) as Algorithm;
    const allParams = variantNames.map((variant) => ({ variant }));
    for (const params of allParams.length > 0 ? allParams : [{}]) {
      // Ω trusts the highest ID without any message, so only a crash causes an election.
      const initial = { down: id === 'omega' ? ['n3'] : [] };
      const network = { delayMs: [5, 15] as const };
      const setup = { algorithm: id, nodes: 3, params, initial, network };
      const early = await count({ ...setup, untilMs: 10_000 });
      expect(early[0] ?? {}, JSON.stringify(params)).not.toEqual({});
      expect(await count({ ...setup, untilMs: 25_000 }), JSON.stringify(params)).toEqual(early);
    }
  });
});

it('adds nothing to a finished election when clients reconnect after a crash of the servers', async () => {
  const setup = { algorithm: 'etcd', nodes: 3, params: { replicas: 3 }, untilMs: 40_000 };
  const node = ['s1', 's2', 's3'];
  const commands: Command[] = [
    { atMs: 30_000, do: 'crash', node },
    { atMs: 32_000, do: 'restart', node },
  ];
  expect(await count({ ...setup, commands })).toEqual(await count(setup));
});

it.each(['etcd', 'zookeeper'])(
  '%s: adds nothing to a finished election when a waiting client fails',
  async (algorithm) => {
    const setup = { algorithm, nodes: 3, untilMs: 70_000 };
    for (const fault of ['crash', 'pause'] as const) {
      const commands: Command[] = [{ atMs: 3000, do: fault, node: 'n2' }];
      expect(await count({ ...setup, commands })).toEqual(await count(setup));
    }
  },
);
