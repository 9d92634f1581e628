/**
 * Unit tests of the log replication handlers: what a follower stores, what a leader resends and
 * commits, and the order of disk writes and messages.
 */
import { describe, expect, it } from 'vitest';
import { listToArray } from '../../../lib/collections/persistentList';
import { createLogFromTerms, createTestServer } from './singleServerHarness';
import type { TestServer } from './singleServerHarness';
import { MAX_ENTRIES_PER_MESSAGE } from '../protocol/replication';
import type { AppendEntries, LogEntry } from '../protocol/types';

const entries = (...terms: readonly number[]): readonly LogEntry[] =>
  terms.map((term) => ({ term, command: null }));

function createAppendEntries(term: number, overrides: Partial<AppendEntries> = {}): AppendEntries {
  return {
    term,
    leader: 'n2',
    prevIndex: 0,
    prevTerm: 0,
    entries: [],
    leaderCommit: 0,
    ...overrides,
  };
}

const createSuccessReply = (term: number, matchIndex: number) => ({
  term,
  success: true,
  matchIndex,
  hint: null,
});
const createRejectionReply = (term: number, hint: number) => ({
  term,
  success: false,
  matchIndex: 0,
  hint,
});

function terms(node: TestServer): readonly number[] {
  return listToArray(node.s.stable.log).map((entry) => entry.term);
}

/** Creates a leader with the given log that has not yet heard from its followers. */
function createLeader(term: number, log: readonly number[], nodes = 3): TestServer {
  const next = log.length + 1;
  const peers = Array.from({ length: nodes - 1 }, (_, i) => `n${i + 2}`);
  return createTestServer({
    nodes,
    term,
    log,
    votedFor: 'n1',
    role: 'leader',
    state: {
      leaderHint: 'n1',
      nextIndex: Object.fromEntries(peers.map((peer) => [peer, next])),
      matchIndex: Object.fromEntries(peers.map((peer) => [peer, 0])),
    },
  });
}

describe('AE: AppendEntries on a follower', () => {
  it('AE1 rejects a stale leader without following it or resetting the timer', () => {
    const node = createTestServer({ term: 5 }).receive(
      'n2',
      'AppendEntries',
      createAppendEntries(4),
    );

    expect(node.did).toEqual(['AE1', 'send n2 AppendEntriesReply']);
    expect(node.last).toMatchObject({ term: 5, success: false, hint: null });
    expect(node.s.leaderHint).toBeNull();
  });

  it.each<[number[], number, number, number]>([
    [[], 3, 1, 0],
    [[1, 1], 5, 1, 2],
    [[1, 2, 2], 3, 3, 2],
    [[1, 2, 2, 2, 2], 3, 3, 2],
  ])(
    'AE4 a follower whose log %j lacks (index %i, term %i) rejects with hint %i',
    (log, prevIndex, prevTerm, hint) => {
      const node = createTestServer({ term: 3, log });

      node.receive('n2', 'AppendEntries', createAppendEntries(3, { prevIndex, prevTerm }));

      expect(node.last).toMatchObject({ success: false, hint });
      expect(terms(node)).toEqual(log);
      expect(node.did).toContain('set election');
    },
  );

  it('AE5, AE6 deletes only conflicting entries and persists before replying', () => {
    const node = createTestServer({ term: 4, log: [1, 1, 2, 2], state: { leaderHint: 'n2' } });

    node.receive(
      'n2',
      'AppendEntries',
      createAppendEntries(4, { prevIndex: 1, prevTerm: 1, entries: entries(1, 4) }),
    );

    expect(terms(node)).toEqual([1, 1, 4]);
    expect(node.did).toEqual([
      'AE3',
      'set election',
      'AE5',
      'AE6',
      'persist',
      'send n2 AppendEntriesReply',
    ]);
    expect(node.last).toMatchObject({ success: true, matchIndex: 3 });
  });

  it('keeps later entries when an old, shorter message arrives late', () => {
    const node = createTestServer({ term: 2, log: [1, 2, 2] });

    node.receive('n2', 'AppendEntries', createAppendEntries(2, { entries: entries(1, 2) }));

    expect(terms(node)).toEqual([1, 2, 2]);
    expect(node.did).not.toContain('persist');
    expect(node.last).toMatchObject({ success: true, matchIndex: 2 });
  });

  it.each<[number, number]>([
    [0, 0],
    [1, 1],
    [2, 2],
    [9, 2],
  ])(
    'AE7 leaderCommit %i with two matching entries sets commitIndex to %i',
    (leaderCommit, commitIndex) => {
      const node = createTestServer({ term: 2, log: [1, 2, 2] });

      node.receive(
        'n2',
        'AppendEntries',
        createAppendEntries(2, { entries: entries(1, 2), leaderCommit }),
      );

      expect(node.s).toMatchObject({ commitIndex, lastApplied: commitIndex });
    },
  );

  it('AE7 never decreases the commit index', () => {
    const node = createTestServer({
      term: 2,
      log: [1, 2],
      state: { commitIndex: 2, lastApplied: 2 },
    });

    node.receive('n2', 'AppendEntries', createAppendEntries(2, { leaderCommit: 1 }));

    expect(node.s.commitIndex).toBe(2);
  });
});

describe('AER: AppendEntries replies on the leader', () => {
  it('AER2 advances matchIndex and nextIndex, and an older reply does not lower them', () => {
    const node = createLeader(2, [1, 2, 2], 5).receive(
      'n2',
      'AppendEntriesReply',
      createSuccessReply(2, 3),
    );

    node.receive('n2', 'AppendEntriesReply', createSuccessReply(2, 1));

    expect(node.s.matchIndex['n2']).toBe(3);
    expect(node.s.nextIndex['n2']).toBe(4);
    expect(node.sent).toEqual([]);
  });

  it('AER3 backs up to the hint and retries immediately', () => {
    const node = createLeader(3, [1, 1, 1, 2, 3]).receive(
      'n2',
      'AppendEntriesReply',
      createRejectionReply(3, 2),
    );

    expect(node.s.nextIndex['n2']).toBe(3);
    expect(node.last).toMatchObject({ prevIndex: 2, prevTerm: 1, entries: entries(1, 2, 3) });
  });

  it('AER3 ignores a late or duplicate rejection', () => {
    const node = createLeader(3, [1, 1, 1]).receive(
      'n2',
      'AppendEntriesReply',
      createRejectionReply(3, 1),
    );

    node.receive('n2', 'AppendEntriesReply', createRejectionReply(3, 1));
    node.receive('n2', 'AppendEntriesReply', createSuccessReply(3, 3));
    node.receive('n2', 'AppendEntriesReply', createRejectionReply(3, 0));

    expect(node.s.nextIndex['n2']).toBe(4);
    expect(node.sent).toHaveLength(1);
  });

  it('AER1 ignores replies from an earlier term', () => {
    const node = createLeader(3, [1]).receive('n2', 'AppendEntriesReply', createSuccessReply(2, 1));

    expect(node.s.matchIndex['n2']).toBe(0);
    expect(node.did).toEqual(['AER1']);
  });

  it('sends a long log in full batches, each as soon as the previous one is acknowledged', () => {
    const log = Array.from({ length: MAX_ENTRIES_PER_MESSAGE * 2 + 5 }, () => 1);
    const node = createLeader(2, log).receive(
      'n2',
      'AppendEntriesReply',
      createRejectionReply(2, 0),
    );
    const sizes = (): readonly number[] =>
      node.sent.map(({ message }) => (message['entries'] as readonly LogEntry[]).length);
    expect(sizes()).toEqual([MAX_ENTRIES_PER_MESSAGE]);

    node.receive('n2', 'AppendEntriesReply', createSuccessReply(2, MAX_ENTRIES_PER_MESSAGE));
    node.receive('n2', 'AppendEntriesReply', createSuccessReply(2, MAX_ENTRIES_PER_MESSAGE * 2));
    node.receive(
      'n2',
      'AppendEntriesReply',
      createSuccessReply(2, MAX_ENTRIES_PER_MESSAGE * 2 + 5),
    );

    expect(sizes()).toEqual([MAX_ENTRIES_PER_MESSAGE, MAX_ENTRIES_PER_MESSAGE, 5]);
    expect(node.s.matchIndex['n2']).toBe(log.length);
  });

  it('L3 sends heartbeats to all followers and schedules the next heartbeat', () => {
    const node = createLeader(2, [1, 2]);
    node.s.nextIndex = { n2: 3, n3: 1 };

    node.fireTimer('heartbeat');

    expect(node.did).toEqual([
      'L3',
      'set heartbeat',
      'send n2 AppendEntries',
      'send n3 AppendEntries',
    ]);
    expect(node.sent[0]?.message).toMatchObject({ prevIndex: 2, prevTerm: 2, entries: [] });
    expect(node.sent[1]?.message).toMatchObject({ prevIndex: 0, prevTerm: 0, entries: [] });
  });

  it('AER2 resends lost entries once, when the next heartbeat is acknowledged', () => {
    const node = createLeader(2, [1]).request('x', '1');
    node.receive('n2', 'AppendEntriesReply', createSuccessReply(2, 1)); // This reply belongs to a heartbeat sent before the request.
    expect(node.sent).toHaveLength(2);

    node.fireTimer('heartbeat').receive('n2', 'AppendEntriesReply', createSuccessReply(2, 1));
    node.receive('n2', 'AppendEntriesReply', createSuccessReply(2, 1));

    expect(node.sent).toHaveLength(5);
    expect(node.last).toMatchObject({ prevIndex: 1, entries: [{ term: 2 }] });
    expect(node.sent[4]?.to).toBe('n2');
  });
});

describe('C: the commit rule (Raft §5.4.2)', () => {
  it('C1 commits an entry stored on a majority, including the leader, and notifies all followers immediately', () => {
    const node = createLeader(2, [1, 2], 5).receive(
      'n2',
      'AppendEntriesReply',
      createSuccessReply(2, 2),
    );
    expect(node.s.commitIndex).toBe(0);

    node.receive('n3', 'AppendEntriesReply', createSuccessReply(2, 2));

    expect(node.s).toMatchObject({ commitIndex: 2, lastApplied: 2 });
    expect(node.sent.map(({ to }) => to)).toEqual(['n2', 'n3', 'n4', 'n5']);
    expect(node.last).toMatchObject({ leaderCommit: 2 });
  });

  it('C2 commits an entry from an earlier term only together with one from the current term', () => {
    const node = createLeader(4, [1, 2]).receive(
      'n2',
      'AppendEntriesReply',
      createSuccessReply(4, 2),
    );
    expect(node.s.commitIndex).toBe(0);
    expect(node.did).toContain('C2');

    node.request('x', '1').receive('n2', 'AppendEntriesReply', createSuccessReply(4, 3));

    expect(node.s.commitIndex).toBe(3);
  });
});

describe('CR: client requests', () => {
  it('CR1 sends the entry to followers before persisting it', () => {
    const node = createLeader(2, []).request('x', '1');

    expect(node.did).toEqual(['CR1', 'send n2 AppendEntries', 'send n3 AppendEntries', 'persist']);
    expect(listToArray(node.s.stable.log)).toEqual([{ term: 2, command: '{"put":["x","1"]}' }]);
  });

  it('CR1 commits on a single server as soon as the entry is persisted', () => {
    const node = createLeader(1, [], 1).request('x', '1');

    expect(node.did).toEqual(['CR1', 'persist', 'C1']);
    expect(node.s.commitIndex).toBe(1);
  });

  it('CR2 a follower rejects the request and redirects to the known leader', () => {
    const node = createTestServer({ term: 2, state: { leaderHint: 'n3' } }).request('x', '1');

    expect(node.did).toEqual(['CR2', 'note rejected: redirected to n3']);
    expect(node.s.stable.log).toEqual(createLogFromTerms());
  });
});

describe('L: a new leader', () => {
  it('L2 persists its no-op entry after becoming the leader and sending the entry', () => {
    const node = createTestServer({ term: 1, log: [1], params: { noop: true } }).fireTimer(
      'election',
    );

    node.receive('n2', 'RequestVoteReply', { term: 2, granted: true });

    expect(terms(node)).toEqual([1, 2]);
    expect(node.did.slice(node.did.indexOf('RVR3'))).toEqual([
      'RVR3',
      'L1',
      'becomes leader majority',
      'believes n1 2',
      'cancel election',
      'L2',
      'set heartbeat',
      'send n2 AppendEntries',
      'send n3 AppendEntries',
      'persist',
    ]);
    expect(node.s.nextIndex).toEqual({ n2: 2, n3: 2 });
    expect(node.s.matchIndex).toEqual({ n2: 0, n3: 0 });
  });
});
