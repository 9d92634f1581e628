/**
 * Unit tests of Raft's election handlers. Each test delivers a message to one server and checks the
 * resulting state and effects. The cases labeled C-E3 to C-E6 come from published test tables.
 */
import { describe, expect, it } from 'vitest';
import { createTestServer } from './singleServerHarness';
import type { TestServerOptions, TestServer } from './singleServerHarness';
import type { RequestVote } from '../protocol/types';

const createVoteRequest = (
  term: number,
  lastLogIndex = 0,
  lastLogTerm = 0,
  candidate = 'n2',
): RequestVote => ({
  term,
  candidate,
  lastLogIndex,
  lastLogTerm,
});

function candidate(nodes: number): TestServer {
  return createTestServer({ nodes }).fireTimer('election');
}

const createHeartbeat = (term: number, leader = 'n2') => ({
  term,
  leader,
  prevIndex: 0,
  prevTerm: 0,
  entries: [],
  leaderCommit: 0,
});

describe('E: election timeout', () => {
  it('E1 starts a new term, votes for itself, resets the timer and requests votes from all peers (Raft §5.2)', () => {
    const node = createTestServer({ term: 3, votedFor: 'n2', log: [1, 3] });

    node.fireTimer('election');

    expect(node.s).toMatchObject({ role: 'candidate', votes: { n1: true } });
    expect(node.s.stable).toMatchObject({ currentTerm: 4, votedFor: 'n1' });
    expect(node.did).toEqual([
      'E1',
      'becomes candidate timeout',
      'attempt 4',
      'set election',
      'E2',
      'send n2 RequestVote',
      'send n3 RequestVote',
      'persist',
    ]);
    expect(node.last).toMatchObject({ term: 4, candidate: 'n1', lastLogIndex: 2, lastLogTerm: 3 });
  });

  it('E3 ignores an election timeout on the leader', () => {
    const node = createTestServer({ term: 2, role: 'leader', votedFor: 'n1' });

    node.fireTimer('election');

    expect(node.did).toEqual(['E3']);
    expect(node.s.stable.currentTerm).toBe(2);
  });
});

describe('RV: RequestVote', () => {
  it('RV1 rejects a stale term and replies with the current term (Raft Figure 2)', () => {
    const node = createTestServer({ term: 5 }).receive('n2', 'RequestVote', createVoteRequest(4));

    expect(node.did).toEqual(['RV1', 'send n2 RequestVoteReply']);
    expect(node.last).toMatchObject({ term: 5, granted: false });
  });

  it('RV3 rejects a second vote in the same term without resetting the timer (Raft §5.2)', () => {
    const node = createTestServer({ term: 1, votedFor: 'n3' }).receive(
      'n2',
      'RequestVote',
      createVoteRequest(1),
    );

    expect(node.did).toEqual(['RV3', 'send n2 RequestVoteReply']);
    expect(node.s.stable.votedFor).toBe('n3');
  });

  it('RV4 resets the timer and persists the vote before granting it (Raft §5.2)', () => {
    const node = createTestServer({ term: 1 }).receive('n2', 'RequestVote', createVoteRequest(1));

    expect(node.did).toEqual(['RV4', 'set election', 'persist', 'send n2 RequestVoteReply']);
    expect(node.s.stable.votedFor).toBe('n2');
  });

  it('T1 persists a higher term even when it rejects the vote', () => {
    const node = createTestServer({ term: 1, log: [1, 1] }).receive(
      'n2',
      'RequestVote',
      createVoteRequest(2, 1, 1),
    );

    expect(node.did).toEqual(['T1', 'RV2', 'persist', 'send n2 RequestVoteReply']);
    expect(node.s.stable).toMatchObject({ currentTerm: 2, votedFor: null });
    expect(node.last).toMatchObject({ term: 2, granted: false });
  });
});

describe('C-E3 one-round outcomes', () => {
  it.each<[number, string, string]>([
    [3, 'y', 'leader'],
    [3, 'yy', 'leader'],
    [3, 'nn', 'follower'],
    [3, '', 'candidate'],
    [5, 'yy', 'leader'],
    [5, 'y', 'candidate'],
    [5, 'nn', 'candidate'],
    [5, 'ynnn', 'follower'],
    [5, 'nnnn', 'follower'],
  ])(
    'a candidate among %i servers that receives replies "%s" ends as %s in term 1',
    (nodes, replies, role) => {
      const node = candidate(nodes);

      [...replies].forEach((answer, i) => {
        const reply = { term: 1, granted: answer === 'y' };
        node.receive(`n${i + 2}`, 'RequestVoteReply', reply);
      });

      expect(node.s.role).toBe(role);
      expect(node.s.stable.currentTerm).toBe(1);
      expect(node.did.includes('RVR3')).toBe(role === 'leader');
      expect(node.did.includes('RVR4')).toBe(role === 'follower');
    },
  );

  it('elects a single server once its own vote is persisted', () => {
    const node = candidate(1);
    expect(node.s.role).toBe('candidate');
    expect(node.did.slice(-2)).toEqual(['persist', 'send n1 RequestVoteReply']);

    node.receive('n1', 'RequestVoteReply', { term: 1, granted: true });

    expect(node.s.role).toBe('leader');
  });

  it('counts duplicate replies from a voter only once', () => {
    const node = candidate(5);
    const yes = { term: 1, granted: true };

    node.receive('n2', 'RequestVoteReply', yes).receive('n2', 'RequestVoteReply', yes);

    expect(node.s.role).toBe('candidate');
    expect(node.s.votes).toEqual({ n1: true, n2: true });
  });

  it('ignores a vote from an earlier term', () => {
    const node = candidate(3);
    node.fireTimer('election');

    node.receive('n2', 'RequestVoteReply', { term: 1, granted: true });

    expect(node.s).toMatchObject({ role: 'candidate', votes: { n1: true } });
    expect(node.did).toContain('RVR1');
  });
});

describe('C-E4 one vote per term', () => {
  it.each<[string | null, string, boolean]>([
    [null, 'n2', true],
    [null, 'n3', true],
    ['n2', 'n2', true],
    ['n3', 'n3', true],
    ['n2', 'n3', false],
    ['n3', 'n2', false],
  ])('after voting for %s, replies to %s with granted = %s', (votedFor, requester, granted) => {
    const node = createTestServer({ term: 1, votedFor });

    node.receive(requester, 'RequestVote', createVoteRequest(1, 0, 0, requester));

    expect(node.last).toEqual({ type: 'RequestVoteReply', term: 1, granted });
  });
});

describe('C-E5 up-to-date check', () => {
  it.each<[number[], number, number, boolean]>([
    [[1], 1, 1, true],
    [[1], 1, 2, true],
    [[1, 1], 1, 1, false],
    [[1], 2, 1, true],
    [[1, 1], 2, 1, true],
    [[2], 1, 1, false],
    [[2], 1, 2, false],
    [[2, 2], 1, 1, false],
    [[], 0, 0, true],
    [[1], 0, 0, false],
  ])(
    'a voter with log %j replies to a candidate ending in (term %i, index %i) with granted = %s',
    (log, term, index, granted) => {
      const node = createTestServer({ term: 3, log });

      node.receive('n2', 'RequestVote', createVoteRequest(3, index, term));

      expect(node.last).toMatchObject({ granted });
    },
  );

  it.each(['candidate', 'leader'] as const)(
    'a %s rejects a vote request for its own term',
    (role) => {
      const node = createTestServer({ term: 3, votedFor: 'n1', role });

      node.receive('n2', 'RequestVote', createVoteRequest(3, 9, 3));

      expect(node.last).toMatchObject({ granted: false });
      expect(node.s.role).toBe(role);
    },
  );
});

describe('C-E6 term rules', () => {
  const roles: readonly (readonly [string, TestServerOptions])[] = [
    ['follower', { term: 1, state: { leaderHint: 'n3' } }],
    ['candidate', { term: 1, votedFor: 'n1', role: 'candidate', state: { votes: { n1: true } } }],
    ['leader', { term: 2, votedFor: 'n1', role: 'leader', state: { leaderHint: 'n1' } }],
  ];

  it.each(roles)(
    'a %s that receives a vote request for term 3 becomes a follower with no known leader',
    (_, given) => {
      const node = createTestServer(given).receive('n2', 'RequestVote', createVoteRequest(3));

      expect(node.s).toMatchObject({
        role: 'follower',
        leaderHint: null,
        votes: {},
        nextIndex: {},
      });
      expect(node.s.stable.currentTerm).toBe(3);
    },
  );

  it.each(roles)('a %s that receives AppendEntries for term 3 follows the sender', (_, given) => {
    const node = createTestServer(given).receive('n2', 'AppendEntries', createHeartbeat(3));

    expect(node.s).toMatchObject({ role: 'follower', leaderHint: 'n2' });
    expect(node.s.stable).toMatchObject({ currentTerm: 3, votedFor: null });
    expect(node.did).toContain('believes n2 3');
    expect(node.last).toMatchObject({ term: 3, success: true });
  });

  it('a leader that steps down starts a new election timer', () => {
    const node = createTestServer({ term: 2, role: 'leader' });

    node.receive('n2', 'AppendEntriesReply', {
      term: 3,
      success: false,
      matchIndex: 0,
      hint: null,
    });

    expect(node.did).toEqual([
      'T1',
      'becomes follower newerTerm',
      'cancel heartbeat',
      'set election',
      'persist',
    ]);
  });

  it('a candidate becomes a follower when it hears from the leader of its term (AE2)', () => {
    const node = candidate(3).receive('n2', 'AppendEntries', createHeartbeat(1));

    expect(node.s).toMatchObject({ role: 'follower', leaderHint: 'n2', votes: {} });
    expect(node.s.stable).toMatchObject({ currentTerm: 1, votedFor: 'n1' });
    expect(node.did).toContain('becomes follower concedes');
  });

  it('a leader ignores a second leader of the same term instead of throwing', () => {
    const node = createTestServer({ term: 2, role: 'leader' }).receive(
      'n2',
      'AppendEntries',
      createHeartbeat(2),
    );

    expect(node.s.role).toBe('leader');
    expect(node.sent).toEqual([]);
  });
});
