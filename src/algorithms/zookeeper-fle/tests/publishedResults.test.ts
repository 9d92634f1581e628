/**
 * Reproduces ZooKeeper's own FLE test cases and checks the timing of its waits. The original cases
 * number servers from 0. Here they are n1, n2 and so on, ranked in the same order.
 */
import { describe, expect, it } from 'vitest';
import { TestClusterDriver } from '../../../engine/testing/clusterDriver';
import { freezeDeep } from '../../../engine/testing/freezeDeep';
import type { NodeEnv, Json, NodeId } from '../../../engine/protocol';
import { resolveTestParams } from '../../../engine/testing/clusterDriver';
import { algorithm } from '../index';
import { onNotification } from '../protocol/election';
import { onInitLimitTimeout } from '../protocol/normalOperation';
import { layer } from '../protocol/layer';
import { startRun, startRunFromDocument } from './runScenario';
import type {
  MessageContext,
  Params,
  ReceivedVote,
  State,
  VoteNotification,
  Votes,
} from '../protocol/types';
import { countMatchingVotes, isBetterVote, isVotedLeaderConfirmed } from '../protocol/votes';

const createNodeIds = (count: number): readonly NodeId[] =>
  Array.from({ length: count }, (_, i) => `n${i + 1}`);
const rank = (id: NodeId): number => Number(id.slice(1));

describe('C-Z1: vote ordering (FLEPredicateTest)', () => {
  const vote = (epoch: number, zxid: number, id: number) => {
    return { peerEpoch: epoch, zxid, leader: `n${id}` };
  };
  it.each([
    [vote(0, 0, 4), vote(2, 0, 3), false],
    [vote(1, 0, 0), vote(0, 0, 1), true],
    [vote(0, 1, 0), vote(0, 0, 1), true],
    [vote(0, 1, 1), vote(0, 1, 0), true],
  ])('%j is better than %j: %s', (fresh, current, expected) => {
    expect(isBetterVote(fresh, current, rank)).toBe(expected);
    expect(isBetterVote(current, fresh, rank)).toBe(!expected);
  });

  it('is strict: a vote is not better than itself', () => {
    expect(isBetterVote(vote(1, 2, 3), vote(1, 2, 3), rank)).toBe(false);
  });
});

const createVote = (leader: NodeId, more: Partial<ReceivedVote> = {}): ReceivedVote => {
  return { leader, zxid: 0, peerEpoch: 2, round: 1, state: 'FOLLOWING', ...more };
};

/**
 * Creates a single server with a stub context that records sent messages without delivering them.
 */
function createIsolatedServer(self: NodeId, count: number) {
  const sent: { to: NodeId; type: string; state: unknown }[] = [];
  const all = createNodeIds(count);
  const env: NodeEnv<Params> = {
    self,
    all,
    peers: all.filter((id) => id !== self),
    neighbors: all.filter((id) => id !== self),
    diameter: 1,
    of: () => all,
    rank,
    params: resolveTestParams(algorithm) as Params,
  };
  const state = layer.init(env) as State;
  const noop = () => undefined;
  const armed = new Set<string>();
  const send = (to: NodeId, message: { readonly type: string }): void => {
    sent.push({ to, type: message.type, state: 'state' in message ? message.state : null });
  };
  let from = self;
  const ctx = {
    ...env,
    get from() {
      return from;
    },
    now: 0,
    send,
    broadcast: (message: { readonly type: string }) => env.peers.forEach((to) => send(to, message)),
    reply: (message: { readonly type: string }) => send(from, message),
    setTimer: (name: string) => void armed.add(name),
    cancelTimer: (name: string) => void armed.delete(name),
    random: { between: (lo: number) => lo },

    becomes: noop,
    believes: noop,
    attempt: noop,
    persist: noop,
    rule: noop,
    note: noop,
    when: (_: string, holds: boolean) => holds,
    given: (_: string, holds: boolean) => holds,
    down: (): Json => null,
    up: noop,
  } as unknown as MessageContext;
  const receive = (sender: NodeId, received: VoteNotification): State => {
    from = sender;
    onNotification(state, freezeDeep(received), ctx);
    return state;
  };
  return { state, ctx, hear: receive, sent, armed };
}

describe('C-Z2: votes from servers that have left the election (FLEOutOfElectionTest)', () => {
  const all = createNodeIds(5);
  const votes = (...received: (readonly [NodeId, ReceivedVote])[]): Votes =>
    Object.fromEntries(received);

  it('counts four votes for the same leader and epoch as a quorum, regardless of zxid and round', () => {
    const known = votes(
      ['n1', createVote('n5', { zxid: 1, round: 1 })],
      ['n2', createVote('n5', { zxid: 1, round: 2 })],
      ['n4', createVote('n5', { zxid: 2, round: 2 })],
      ['n5', createVote('n5', { zxid: 2, round: 2, state: 'LEADING' })],
    );
    const asked = createVote('n5', { zxid: 2, round: 2 });
    expect(countMatchingVotes(known, asked, all)).toBe(4);
    expect(isVotedLeaderConfirmed(known, asked, 'n3', 1)).toBe(true);
  });

  it('requires all fields to match in votes from LOOKING servers', () => {
    const looking = { state: 'LOOKING', zxid: 1, round: 3 } as const;
    const same = votes(
      ...(['n1', 'n2', 'n4'] as const).map((id) => [id, createVote('n5', looking)] as const),
    );
    expect(countMatchingVotes(same, createVote('n5', looking), all)).toBe(3);
    const rounds = [1, 2, 3, 3].map((round, i) => {
      return [`n${i + 1}`, createVote('n5', { ...looking, round })] as const;
    });
    expect(
      countMatchingVotes(votes(...rounds), createVote('n5', { ...looking, round: 2 }), all),
    ).toBe(1);
  });

  it('a late joiner in round 1 follows the leader of round 10 once that leader confirms', () => {
    const { state, ctx, hear: receive } = createIsolatedServer('n1', 5);
    layer.onStart(state, ctx);
    const received = { zxid: 0, peerEpoch: 2, round: 10, leader: 'n5' };
    for (const id of ['n2', 'n3']) receive(id, { ...received, state: 'FOLLOWING' });
    expect(receive('n4', { ...received, state: 'FOLLOWING' }).state).toBe('LOOKING');
    expect(receive('n5', { ...received, state: 'LEADING' })).toMatchObject({
      state: 'FOLLOWING',
      round: 10,
      vote: { leader: 'n5' },
    });
  });
});

describe('C-Z3: the round never decreases (FLEBackwardElectionRoundTest)', () => {
  it('stale votes from round 1 do not elect a server in round 2', () => {
    const { state, ctx, hear: receive } = createIsolatedServer('n1', 3);
    const old: VoteNotification = {
      leader: 'n1',
      zxid: 0,
      peerEpoch: 0,
      round: 1,
      state: 'FOLLOWING',
    };
    layer.onStart(state, ctx);
    receive('n2', old);
    expect(receive('n3', old)).toMatchObject({ state: 'LEADING', round: 1 });
    onInitLimitTimeout(state, ctx);
    expect(state).toMatchObject({ state: 'LOOKING', round: 2 });
    receive('n2', old);
    receive('n3', old);
    expect(state.state).toBe('LOOKING');
  });
});

describe('C-Z4: a lost message (FLELostMessageTest)', () => {
  it('n2 becomes the leader of three servers within 5 s although n1’s vote for it is lost', () => {
    const run = startRun({
      nodes: 3,
      commands: [
        { atMs: 0, do: 'crash', node: 'n3' },
        // Drops the vote that n1 sends after hearing from n2.
        { atMs: 11, do: 'drop', message: 'n1>n2#2' },
      ],
    }).to(5000);
    expect(run.beliefs()).toEqual(['n2', 'n2']);
    expect(run.kernel.view.leaderships.map(({ node }) => node)).toEqual(['n2']);
  });
});

describe('C-Z5: rejoin and new epoch (FLENewEpochTest, FLERestartTest)', () => {
  it('n1 and n2 agree on a leader within 10 s after the leader n3 stops and n1 starts', () => {
    const run = startRun({
      nodes: 3,
      commands: [
        { atMs: 0, do: 'crash', node: 'n1' },
        { atMs: 1000, do: 'crash', node: 'n3' },
        { atMs: 1000, do: 'restart', node: 'n1' },
      ],
    });
    run.to(900);
    expect(run.beliefs()).toEqual(['n3', 'n3']);
    run.to(11_000);
    expect(run.beliefs()).toEqual(['n2', 'n2']);
    expect(run.state('n1').stable.currentEpoch).toBe(2);
  });

  it.each(['n1', 'n2', 'n3'])(
    'all three servers converge when %s restarts right after the election',
    (node) => {
      const run = startRun({
        nodes: 3,
        commands: [
          { atMs: 225, do: 'crash', node },
          { atMs: 226, do: 'restart', node },
        ],
      }).to(10_000);
      expect(new Set(run.beliefs()).size).toBe(1);
      expect(run.beliefs()[0]).not.toBeNull();
      expect(run.kernel.view.leaderships).toHaveLength(1);
    },
  );
});

describe('O-L12: election timing', () => {
  it('each server decides 200 ms after the last vote it received', () => {
    for (const seed of ['1', '2', '3', '4', '5']) {
      const run = startRun({ seed, network: { delayMs: [1, 40] } }).to(1000);
      for (const id of createNodeIds(5)) {
        const votesHeard = run.steps.filter(
          ({ node, event, message }) =>
            node === id && event.kind === 'deliver' && message?.type === 'NOTIFICATION',
        );
        const [decidedMs] = run.roles(id)[1] ?? [0];
        const last = votesHeard.filter(({ event }) => event.us < decidedMs * 1000).at(-1);
        expect(Math.round(decidedMs * 1000) - (last?.event.us ?? 0)).toBe(200_000);
      }
    }
  });

  it('LK2: an isolated server resends its vote with exponential backoff from 200 ms to 60 s', () => {
    const run = startRunFromDocument({
      v: 2,
      algorithm: 'zookeeper-fle',
      nodes: 3,
      network: { delayMs: 10 },
      commands: [{ atMs: 0, do: 'crash', node: ['n2', 'n3'] }],
      untilMs: 400_000,
    }).to(400_000);
    const again = run.steps
      .filter(({ event }) => event.timer?.name === 'resend')
      .map(({ event }) => event.us / 1000);
    const pauses = again.map((ms, i) => ms - (again[i - 1] ?? 0));
    expect(pauses.slice(0, 9)).toEqual([200, 400, 800, 1600, 3200, 6400, 12_800, 25_600, 51_200]);
    expect(new Set(pauses.slice(9))).toEqual(new Set([60_000]));
    expect(run.state('n1').notTimeoutUs).toBe(60_000_000);
  });

  it('a better vote during the finalize wait cancels the pending decision', () => {
    const { state, ctx, hear: receive, armed } = createIsolatedServer('n2', 3);
    layer.onStart(state, ctx);
    const vote = { zxid: 0, peerEpoch: 0, round: 1, state: 'LOOKING', leader: 'n2' } as const;
    receive('n2', vote);
    expect(receive('n1', vote).finalizing).toBe(true);
    expect(armed.has('finalize')).toBe(true);
    expect(receive('n3', { ...vote, leader: 'n3' })).toMatchObject({
      finalizing: false,
      vote: { leader: 'n3' },
    });
    expect(armed.has('finalize')).toBe(false);
  });
});

describe('a follower accepts each epoch only once', () => {
  it('a second ACKEPOCH for the same epoch does not count toward the quorum', () => {
    const driver = new TestClusterDriver(algorithm, { nodes: 3, leader: 'n3' });
    driver.hup('n1').settle();
    const answers = driver.sent().filter(({ message }) => message.type === 'ACKEPOCH');
    expect(answers.map(({ from, message }) => [from, message['currentEpoch']])).toEqual([
      ['n1', null],
    ]);
    expect(driver.role('n1')).toBe('following');
  });
});
