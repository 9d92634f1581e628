/**
 * Tests PreVote, CheckQuorum, leases and leadership transfer with the test cases of etcd and
 * hashicorp/raft. Messages are delivered one at a time.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { createRaftTestCluster } from './testCluster';
import type { RaftTestCluster } from './testCluster';
import type { RaftState } from '../protocol/types';

const MS = 1000;

/**
 * Enables PreVote as etcd implements it: a voter that has a leader refuses a pre-vote only if
 * CheckQuorum is also on.
 */
const ETCD_PRE_VOTE = { preVote: true, preVoteReading: 'etcd' } as const;

describe('C-E2 election with unreachable servers, with PreVote', () => {
  it.each([
    [3, 0, 'leader', 1],
    [3, 1, 'leader', 1],
    [3, 2, 'precandidate', 0],
    [4, 2, 'precandidate', 0],
    [5, 2, 'leader', 1],
  ])('with %i nodes and %i crashed, n1 is %s in term %i', (nodes, dead, role, term) => {
    const c = createRaftTestCluster({ nodes, params: { preVote: true } });
    for (let i = 0; i < dead; i++) c.crash(`n${i + 2}`);
    c.hup('n1').settle();
    expect([c.role('n1'), c.term('n1')]).toEqual([role, term]);
  });
});

describe('C-E9 dueling candidates, with PreVote', () => {
  it('n3, whose log is short, does not disrupt n1, which remains the leader of term 1', () => {
    const c = createRaftTestCluster({ nodes: 3, params: { ...ETCD_PRE_VOTE, noop: true } });
    c.cut('n1', 'n3');
    c.hup('n1').settle().hup('n3').settle();
    expect([c.role('n1'), c.role('n3')]).toEqual(['leader', 'follower']);

    c.heal().hup('n3').settle();
    expect(c.nodes.map((node) => c.role(node))).toEqual(['leader', 'follower', 'follower']);
    expect(c.nodes.map((node) => c.term(node))).toEqual([1, 1, 1]);
  });
});

describe("a pre-vote for the voter's current term", () => {
  /**
   * n4 and n5 miss the election of n1, though n4 later hears its heartbeat. Then n5 sends a
   * pre-vote to `voter`.
   */
  const runPreVoteWith = (voter: string): RaftTestCluster => {
    const c = createRaftTestCluster({ nodes: 5, params: ETCD_PRE_VOTE })
      .isolate('n5')
      .cut('n1', 'n4');
    c.do({ do: 'block', types: ['RequestVote', 'AppendEntries'], to: 'n4' });
    c.hup('n1').settle();
    c.do({ do: 'unblock', types: ['AppendEntries'], to: 'n4' });
    c.do({ do: 'join', from: 'n1', to: 'n4' }).fire('n1', 'heartbeat').settle();
    return c.do({ do: 'join', from: 'n5', to: voter }).hup('n5').settle();
  };

  it('is rejected by a voter that has voted or follows a leader in that term', () => {
    for (const voter of ['n2', 'n4']) {
      const c = runPreVoteWith(voter);
      const rules = c.steps.flatMap(({ node, effects }) =>
        node === voter ? effects.flatMap((one) => (one.do === 'rule' ? [one.id] : [])) : [],
      );
      expect([c.term(voter), rules.at(-1)]).toEqual([1, 'PV6']);
    }
  });

  it('is granted by a voter that has not voted in that term and knows no leader', () => {
    const c = createRaftTestCluster({ nodes: 3, params: ETCD_PRE_VOTE });
    c.raft('n2').stable.currentTerm = 1;
    c.hup('n3').settle();
    const answer = c.sent().find(({ from, message }) => from === 'n2' && 'granted' in message);
    expect(answer?.message).toEqual({ type: 'PreVoteReply', term: 1, granted: true });
  });
});

describe('C-E12 PreVote and CheckQuorum together', () => {
  const params = {
    ...ETCD_PRE_VOTE,
    checkQuorum: true,
    electionTimeoutMs: [300, 600],
    heartbeatMs: 100,
    tickMs: 100,
    noop: true,
  };

  it('replaces a healthy leader once a majority are pre-candidates with no known leader', () => {
    const c = createRaftTestCluster({ nodes: 3, params });
    c.hup('n1').settle();
    expect([c.role('n1'), c.term('n1')]).toEqual(['leader', 1]);

    c.sent();
    c.hup('n2').settle();
    expect(c.expectSent('PreVoteReply')).toEqual([]);
    expect([c.role('n2'), c.term('n2')]).toEqual(['precandidate', 1]);

    c.hup('n3').settle();
    expect(c.expectSent('PreVoteReply')).toEqual(['n2>n3']);
    expect([c.role('n3'), c.term('n3')]).toEqual(['leader', 2]);
    expect(c.raft('n1')).toMatchObject({ role: 'follower', leaderHint: 'n3' });

    c.hup('n1').settle();
    expect([c.role('n1'), c.term('n1')]).toEqual(['precandidate', 2]);
    c.hup('n2').settle();
    expect([c.role('n2'), c.term('n2')]).toEqual(['leader', 3]);
  });
});

describe('C-E15 a candidate stuck in a higher term rejoins', () => {
  it.each([[{ checkQuorum: true, preVote: false }], [{ ...ETCD_PRE_VOTE }]])(
    'with %j',
    (params) => {
      const c = createRaftTestCluster({ nodes: 3, params });
      c.hup('n1').settle();
      c.isolate('n1');
      if (params.preVote) {
        // With PreVote, n3 fails its pre-votes and stays in term 1, so it never gets stuck.
        c.cut('n2', 'n3').hup('n3').hup('n3').settle();
        expect([c.role('n3'), c.term('n3')]).toEqual(['precandidate', 1]);
        c.heal().heartbeat('n1').settle();
        expect([c.role('n3'), c.role('n1'), c.term('n1')]).toEqual(['follower', 'leader', 1]);
        return;
      }
      // n2 has just heard from n1, so it ignores n3.
      c.hup('n3').settle();
      c.hup('n3').settle();
      expect([c.role('n2'), c.term('n2')]).toEqual(['follower', 1]);
      expect([c.role('n3'), c.term('n3')]).toEqual(['candidate', 3]);

      c.heal().heartbeat('n1').settle();
      expect([c.role('n1'), c.term('n1')]).toEqual(['follower', 3]);
      c.hup('n3').settle();
      expect(c.role('n3')).toBe('leader');
    },
  );
});

describe('C-E17 leadership transfer', () => {
  const createClusterWithLeader = (params = {}): RaftTestCluster => {
    const c = createRaftTestCluster({ nodes: 3, params: { noop: true, ...params } });
    return c.hup('n1').settle();
  };

  it.each([
    [{}],
    [{ checkQuorum: true }],
    [{ leaderLease: true, reads: 'lease' }],
    [ETCD_PRE_VOTE],
  ])('succeeds for an up-to-date follower, with %j', (params) => {
    const c = createClusterWithLeader(params).transfer('n1', 'n2').settle();
    expect([c.role('n2'), c.term('n2')]).toEqual(['leader', 2]);
    expect(c.raft('n1')).toMatchObject({
      role: 'follower',
      leaderHint: 'n2',
      transferee: null,
    });
  });

  it('brings a lagging follower up to date before it takes over', () => {
    const c = createClusterWithLeader().isolate('n3').put('n1').put('n1').settle();
    c.heal().transfer('n1', 'n3');
    expect(c.raft('n1')).toMatchObject({ role: 'leader', transferee: 'n3' });
    c.settle();
    expect([c.role('n3'), c.term('n3')]).toEqual(['leader', 2]);
    expect(c.log('n3')).toEqual([1, 1, 1, 2]);
  });

  it('does nothing if the target is the leader itself or an unknown node', () => {
    const c = createClusterWithLeader().transfer('n1', 'n1').transfer('n1', 'n9').settle();
    expect(c.raft('n1')).toMatchObject({ role: 'leader', transferee: null });
    expect(c.term('n1')).toBe(1);
  });

  it('rejects requests while the target is unreachable, and aborts after one election timeout', () => {
    const c = createRaftTestCluster({
      nodes: 3,
      leader: 'n1',
      timers: true,
      params: { noop: true },
    });
    c.advance(100 * MS)
      .isolate('n3')
      .transfer('n1', 'n3')
      .put('n1')
      .advance(10 * MS);
    expect(c.raft('n1')).toMatchObject({ role: 'leader', transferee: 'n3' });
    expect(c.log('n1')).toEqual([]);
    expect(c.notes('n1')).toContain('rejected: transferring leadership to n3');

    // Repeating the request does not extend the timeout.
    c.advance(90 * MS)
      .transfer('n1', 'n3')
      .advance(51 * MS);
    expect(c.raft('n1')).toMatchObject({ role: 'leader', transferee: null });
    c.put('n1').advance(20 * MS);
    expect(c.log('n1')).toEqual([1]);
  });

  it('sends TimeoutNow only once, so the transfer fails if that message is lost', () => {
    const c = createRaftTestCluster({ nodes: 3, leader: 'n1', timers: true }).advance(100 * MS);
    c.do({ do: 'block', types: ['TimeoutNow'] }).transfer('n1', 'n2');
    c.advance(10 * MS)
      .do({ do: 'unblock', types: ['TimeoutNow'] })
      .advance(130 * MS);
    expect(c.expectSent('TimeoutNow')).toEqual(['n1>n2']);
    c.advance(1000 * MS);
    expect(c.raft('n1')).toMatchObject({ role: 'leader', transferee: null });
  });

  it('replaces a pending transfer with a request for a different target', () => {
    const c = createClusterWithLeader().isolate('n3').put('n1').settle();
    c.transfer('n1', 'n3').transfer('n1', 'n2').settle();
    expect([c.role('n2'), c.term('n2')]).toEqual(['leader', 2]);
  });

  it('picks the most up-to-date follower if no target is named', () => {
    const c = createClusterWithLeader().isolate('n2').put('n1').settle().heal();
    c.do({ do: 'act', node: 'n1', action: 'transfer' }).settle();
    expect(c.role('n3')).toBe('leader');
  });
});

describe('C-E18 leader lease expiry', () => {
  it('a partitioned leader of two servers steps down within two lease durations, leaving no leader', () => {
    const params = { leaderLease: true };
    const c = createRaftTestCluster({
      nodes: 2,
      leader: 'n1',
      timers: true,
      params,
      seed: 'lease',
    });
    c.advance(500 * MS);
    expect(c.role('n1')).toBe('leader');
    const leaseUs = c.raft('n1').leaseLengthUs;
    c.crash('n2')
      .restart('n2')
      .isolate('n2')
      .advance(2 * leaseUs);
    expect(c.leaders).toEqual([]);
    c.sent();
    c.advance(2000 * MS);
    expect(c.leaders).toEqual([]);
    expect(c.nodes.map((node) => c.raft(node).leaderHint)).toEqual([null, null]);
    expect(c.expectSent('AppendEntries')).toEqual([]);
  });
});

describe('C-E20, O-E19 PreVote with a partitioned follower', () => {
  it.each([['thesis'], ['etcd']])(
    'a long partition changes neither the term nor the leader (preVoteReading: %s)',
    (preVoteReading) => {
      const params = { preVote: true, preVoteReading };
      const options = { nodes: 5, leader: 'n1', timers: true, params, delayUs: 10 * MS };
      const c = createRaftTestCluster({ ...options, seed: 'away' }).advance(300 * MS);
      c.isolate('n5').advance(60_000 * MS);
      expect([c.role('n5'), c.term('n5')]).toEqual(['precandidate', 1]);
      expect([c.role('n1'), c.term('n1')]).toEqual(['leader', 1]);
      c.heal().advance(5000 * MS);
      expect(c.nodes.map((node) => c.role(node))).toEqual([
        'leader',
        'follower',
        'follower',
        'follower',
        'follower',
      ]);
      expect(c.nodes.map((node) => c.term(node))).toEqual([1, 1, 1, 1, 1]);
      expect(c.facts.filter((fact) => fact.fact === 'unseated' && fact.event > 10)).toHaveLength(0);
    },
  );
});

describe('O-E18 leaders under loss of quorum, with CheckQuorum', () => {
  it.each(['1', '2', '3', '4', '5'])(
    'an isolated leader steps down between E and 2E after the last reply (seed %s)',
    (seed) => {
      const params = { checkQuorum: true };
      const c = createRaftTestCluster({
        nodes: 5,
        leader: 'n1',
        timers: true,
        params,
        seed,
        delayUs: 5 * MS,
      });
      c.advance(400 * MS + Number(seed) * 17 * MS);
      const replies = c.steps.filter(
        ({ node, message }) => node === 'n1' && message?.type === 'AppendEntriesReply',
      );
      const lastUs = replies.at(-1)?.event.us ?? 0;
      c.do({ do: 'partition', groups: [['n1'], ['n2', 'n3', 'n4', 'n5']] }).advance(1000 * MS);
      const stepDown = c.steps.find(({ effects }) =>
        effects.some((effect) => effect.do === 'rule' && effect.id === 'CQ2'),
      );
      const waitedUs = (stepDown?.event.us ?? 0) - lastUs;
      expect(stepDown?.node).toBe('n1');
      // The first quorum check still passes if the followers replied earlier in the same check
      // interval.
      expect(waitedUs).toBeGreaterThan(150 * MS - 1);
      expect(waitedUs).toBeLessThanOrEqual(300 * MS);
      expect((stepDown!.after as RaftState).stable.currentTerm).toBe(1);
    },
  );
});
